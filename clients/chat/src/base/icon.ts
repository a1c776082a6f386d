/** The icon of the page in the browser's tabs, with a dot while something is unread. */

const link = document.querySelector<HTMLLinkElement>("link[rel=icon]");
const [plain, unread] = [link?.getAttribute("href") ?? "", link?.dataset.unread ?? ""];

export function markIcon(isUnread: boolean): void {
  if (link) link.href = isUnread ? unread : plain;
}
