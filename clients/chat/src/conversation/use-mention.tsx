/** Completes names after an @ while someone writes. */

import type { RefObject } from "preact";
import { useState } from "preact/hooks";
import { type Mentionable, suggest, typedName } from "../model/mentions.ts";
import { Face } from "../ui/face.tsx";
import { Icon } from "../ui/icons.tsx";

/** People in the list above the field. */
const SHOWN = 6;
const LIST = "names";

export function useMention(field: RefObject<HTMLTextAreaElement | null>, people: readonly Mentionable[]) {
  const [typed, setTyped] = useState<ReturnType<typeof typedName>>();
  const [active, setActive] = useState(0);
  const found = typed ? suggest(typed.query, people, SHOWN) : [];

  /** The text or the place of the cursor has changed. */
  const look = () => {
    const { value = "", selectionStart = 0 } = field.current ?? {};
    setTyped(people.length ? typedName(value.slice(0, selectionStart)) : undefined);
    setActive(0);
  };
  const pick = (person: Mentionable | undefined) => {
    if (!person || !typed || !field.current) return;
    field.current.focus();
    field.current.setSelectionRange(typed.start, typed.start + 1 + typed.query.length);
    document.execCommand("insertText", false, `@${person.name} `);
    setTyped(undefined);
  };
  /** Returns whether the key was for the list. */
  const onKey = ({ key, shiftKey }: KeyboardEvent): boolean => {
    if (!found.length || shiftKey) return false;
    if (key === "ArrowDown" || key === "ArrowUp") {
      setActive((active + (key === "ArrowDown" ? 1 : found.length - 1)) % found.length);
    } else if (key === "Enter" || key === "Tab") pick(found[active]);
    else if (key === "Escape") setTyped(undefined);
    else return false;
    return true;
  };
  const attributes = found.length
    ? ({ "aria-autocomplete": "list", "aria-controls": LIST, "aria-activedescendant": `${LIST}-${active}` } as const)
    : {};
  const menu = found.length > 0 && (
    <ul id={LIST} class="names" role="listbox" aria-label="People to mention">
      {found.map((person, index) => (
        <li
          key={person.name}
          id={`${LIST}-${index}`}
          role="option"
          aria-selected={index === active}
          // The field keeps the focus.
          onPointerDown={(event) => event.preventDefault()}
          onClick={() => pick(person)}
        >
          {person.user ? <Face user={person.user} name={person.label} /> : <Icon name="people" />}
          <b class="cut">{person.label}</b>
          <span class="soft cut">@{person.name}</span>
        </li>
      ))}
    </ul>
  );
  return { look, close: () => setTyped(undefined), onKey, attributes, menu };
}
