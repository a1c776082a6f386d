/** The page of admins and moderators. The server checks their roles; this only leaves out what it would refuse. */

import { useMe } from "../account/requests.ts";
import { hrefOf } from "../base/route.ts";
import { t } from "../language/texts.ts";
import { useNarrow } from "../ui/hooks.ts";
import { Icon } from "../ui/icons.tsx";
import { Self } from "../ui/self.tsx";
import styles from "./admin.css" with { type: "text" };
import { DefaultGroups } from "./default-groups.tsx";
import { Features } from "./features.tsx";
import { Invitations } from "./invitations.tsx";
import { Log } from "./log.tsx";
import { Mail } from "./mail.tsx";
import { People } from "./people.tsx";
import { Reports } from "./reports.tsx";
import { Retention, Storage } from "./storage.tsx";

const sheet = new CSSStyleSheet();
sheet.replaceSync(styles);
document.adoptedStyleSheets.push(sheet);

/** Moderators have the first three. */
const PARTS = [
  ["", t("overview")],
  ["reports", t("reports")],
  ["people", t("people")],
  ["storage", t("storage")],
  ["invitations", t("invitations")],
  ["mail", t("mail")],
  ["features", t("links-and-meetings")],
  ["log", t("audit-log")],
];

export function AdminPage({ part: wanted }: { part: string }) {
  const me = useMe();
  const isNarrow = useNarrow();
  const isAdmin = me?.role === "admin";
  const parts = PARTS.slice(0, isAdmin ? undefined : 3);
  const part = parts.some(([name]) => name === wanted) ? wanted : "";
  const shows = (name: string) => parts.some(([allowed]) => allowed === name) && [name, ""].includes(part);
  const back = (
    <a class="ico" href={hrefOf.chats} aria-label={t("back-to-chats")}>
      <Icon name="back" />
    </a>
  );
  const links = (
    <nav class="nav" aria-label={t("parts")}>
      {parts.map(([name, label]) => (
        <a key={name} href={`#/admin/${name}`} aria-current={name === part ? "page" : undefined}>
          {label}
        </a>
      ))}
    </nav>
  );
  return (
    <div class="app">
      {!isNarrow && (
        <section class="list staff" aria-label={t("administration")}>
          <header>
            {back}
            <h2>{t("administration")}</h2>
          </header>
          {links}
          <Self />
        </section>
      )}
      <main class="admin">
        <div>
          <header>
            {isNarrow && back}
            <h1 class="cut">{location.host}</h1>
          </header>
          {isNarrow && links}
        </div>
        {me?.role ? (
          <div key={part} class="board" tabIndex={0}>
            {shows("reports") && <Reports isBrief={!part} isAdmin={isAdmin} />}
            {shows("people") && <People isBrief={!part} isAdmin={isAdmin} />}
            {shows("storage") && (
              <div class="half">
                <Storage />
                <Retention />
              </div>
            )}
            {shows("invitations") && (
              <div class="half">
                <Invitations />
                <DefaultGroups />
              </div>
            )}
            {part === "mail" && <Mail />}
            {part === "features" && <Features />}
            {part === "log" && <Log />}
          </div>
        ) : (
          <p class="board">{me ? t("only-admins-moderators-server") : t("waiting-for-the-server")}</p>
        )}
      </main>
    </div>
  );
}
