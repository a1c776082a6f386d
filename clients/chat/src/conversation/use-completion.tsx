/** Completes names after an @, groups after a #, and emoji after a colon, while someone writes. */

import type { RefObject } from "preact";
import { useEffect, useState } from "preact/hooks";
import { t } from "../language/texts.ts";
import { typedCode } from "../model/emoji-codes.ts";
import { typedGroup } from "../model/hashes.ts";
import { type Mentionable, suggest, typedName } from "../model/mentions.ts";
import { useEmojis } from "../ui/emoji.tsx";
import { Face } from "../ui/face.tsx";
import { GuestTag } from "../ui/guest-tag.tsx";
import { useSession } from "../ui/hooks.ts";
import { Icon } from "../ui/icons.tsx";
import { useMore } from "../ui/later.tsx";
import type { Choice } from "../ui/more-api.ts";

/** Rows in the list above the field. */
const SHOWN = 6;
/** The profiles that one request can load. */
const RECHECKED_MAX = 100;
/** The least time between two such requests. */
const RECHECK_MS = 3_000;
const LIST = "names";
const LABELS = { person: t("people-to-mention"), group: t("groups-to-link"), emoji: t("emoji") };
/** The characters of a chat's id, with which the place of a thread begins too. */
const ID_LENGTH = 32;

interface Typed {
  readonly start: number;
  readonly end: number;
  readonly query: string;
  readonly kind: keyof typeof LABELS;
}

const ofPerson = ({ user, name, label }: Mentionable): Choice => ({
  text: `@${name} `,
  row: (
    <>
      {user ? <Face user={user} name={label} /> : <Icon name="people" />}
      <b class="cut">{label}</b>
      <GuestTag user={user} />
      <span class="soft cut">@{name}</span>
    </>
  ),
});

const ofEmoji = ({ code, char }: { code: string; char: string }): Choice => ({
  text: `${char} `,
  row: (
    <>
      {char} <span class="cut">:{code}:</span>
    </>
  ),
});

/** `place`: a chat, or a thread in it. */
export function useCompletion(
  field: RefObject<HTMLTextAreaElement | null>,
  place: string,
  people: readonly Mentionable[],
) {
  const session = useSession();
  const [typed, setTyped] = useState<Typed>();
  const [active, setActive] = useState(0);
  const [, redraw] = useState({});
  const emojis = useEmojis(typed?.kind === "emoji");
  const more = useMore();
  const choices = {
    person: (query: string) => suggest(query, people, SHOWN).map(ofPerson),
    group: (query: string) => more?.groupChoices(session, query, SHOWN),
    emoji: (query: string) => emojis?.completions(query).slice(0, SHOWN).map(ofEmoji),
  };
  const found = (typed && choices[typed.kind](typed.query)) ?? [];
  useEffect(() => {
    if (typed?.kind !== "group") return undefined;
    return more?.seekGroups(session, place.slice(0, ID_LENGTH), typed.query, () => redraw({}));
  }, [typed, more]);

  const replace = ({ start, end }: Pick<Typed, "start" | "end">, text: string) => {
    field.current?.focus();
    field.current?.setSelectionRange(start, end);
    document.execCommand("insertText", false, text);
    setTyped(undefined);
  };
  /** The text or the place of the cursor has changed. */
  const look = () => {
    const { value = "", selectionStart: end = 0 } = field.current ?? {};
    const name = typedName(value.slice(0, end));
    // Someone may have been renamed.
    if (name && !suggest(name.query, people, 1).length) {
      for (const { user } of people.slice(0, RECHECKED_MAX)) if (user) session.people.refresh(user, RECHECK_MS);
    }
    const code = typedCode(value.slice(0, end));
    const [best] = (code?.isClosed && emojis?.completions(code.query)) || [];
    // The caller stores the text after this.
    if (code && best?.code === code.query) field.current?.setRangeText(best.char, code.start, end, "end");
    const emoji = code && !code.isClosed ? code : undefined;
    const begun = name ?? emoji ?? typedGroup(value.slice(0, end));
    setTyped(begun && { ...begun, end, kind: name ? "person" : emoji ? "emoji" : "group" });
    // Enter must still send a text that only looks like a code, ends with a number such as #12, or goes on after a name.
    setActive(name || (!emoji && /^\p{L}\S*$/u.test(begun?.query ?? "")) ? 0 : -1);
  };
  const pick = (choice: Choice | undefined) => choice && typed && replace(typed, choice.text);
  /** Returns whether the key was for the list. */
  const onKey = (key: string): boolean => {
    if (!found.length) return false;
    if (key === "ArrowDown" || key === "ArrowUp") {
      setActive((key === "ArrowDown" ? active + 1 : Math.max(active, 0) + found.length - 1) % found.length);
    } else if (key === "Tab" || (key === "Enter" && active >= 0)) pick(found[Math.max(active, 0)]);
    else if (key === "Escape") setTyped(undefined);
    else return false;
    return true;
  };
  const attributes = found.length
    ? ({
        "aria-autocomplete": "list",
        "aria-controls": LIST,
        "aria-activedescendant": active < 0 ? undefined : `${LIST}-${active}`,
      } as const)
    : {};
  const menu = found.length > 0 && (
    <ul id={LIST} class="names" role="listbox" aria-label={typed && LABELS[typed.kind]}>
      {found.map((choice, index) => (
        <li
          key={choice.text}
          id={`${LIST}-${index}`}
          role="option"
          aria-selected={index === active}
          // The field keeps the focus.
          onPointerDown={(event) => event.preventDefault()}
          onClick={() => pick(choice)}
        >
          {choice.row}
        </li>
      ))}
    </ul>
  );
  return { look, close: () => setTyped(undefined), onKey, attributes, menu };
}
