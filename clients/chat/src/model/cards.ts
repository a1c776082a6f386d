/** The links of a message that get a card: meetings, and pages with a preview. */

import { addressesIn } from "./addresses.ts";
import { linkAt } from "./links.ts";
import { blocks } from "./text.ts";

/** A message may have thousands of addresses, and checking one takes time. */
const LINKS_MAX = 20;

/** The first addresses of web pages in a text, without those in code. */
export function pagesIn(text: string): readonly URL[] {
  const prose = blocks(text)
    .flatMap((block) => (block.type === "text" ? block.text.replace(/`[^`\n]*`/g, " ") : []))
    .join("\n");
  return addressesIn(prose)
    .slice(0, LINKS_MAX)
    .flatMap(({ start, end }) => {
      const [link] = linkAt(prose.slice(start, end)) ?? [];
      return link && /^http/i.test(link.href) ? new URL(link.href) : [];
    });
}

/** The first page that is a room below the server's address for meetings. No other link may look like a meeting. */
export function meetingIn(pages: readonly URL[], meetingUrl: string | undefined): URL | undefined {
  if (!meetingUrl || !URL.canParse(meetingUrl)) return undefined;
  const { origin, pathname } = new URL(`${meetingUrl}/`);
  return pages.find(
    (page) => page.origin === origin && page.pathname.startsWith(pathname) && page.pathname !== pathname,
  );
}

/** Anyone who knows a room can enter it, so its name has 128 random bits. */
export function newMeeting(meetingUrl: string): string {
  const bytes = crypto.getRandomValues(new Uint8Array(16));
  return `${meetingUrl}/${Array.from(bytes, (byte) => byte.toString(16).padStart(2, "0")).join("")}`;
}
