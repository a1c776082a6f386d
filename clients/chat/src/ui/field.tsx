/** Parts of forms. */

import { Icon } from "./icons.tsx";

interface FieldProps {
  readonly label: string;
  readonly name: string;
  readonly hint?: string;
  readonly value?: string;
  readonly type?: "text" | "password";
  readonly isOptional?: boolean;
  readonly autocomplete?: "username" | "new-password" | "current-password" | "one-time-code" | "off";
  /** Id of the sentence that says what is wrong with this field. */
  readonly problem?: string | undefined;
  readonly onChange?: (event: { currentTarget: HTMLInputElement }) => void;
}

export function Field(props: FieldProps) {
  const { label, name, hint, value, type = "text", isOptional, autocomplete = "off", problem } = props;
  const hintId = hint && `${name}-hint`;
  return (
    <label>
      {label}
      <input
        name={name}
        type={type as "text"}
        autocomplete={autocomplete}
        autocapitalize="none"
        spellcheck={false}
        defaultValue={value}
        onChange={props.onChange}
        required={!isOptional}
        aria-invalid={problem ? true : undefined}
        aria-describedby={[hintId, problem].filter(Boolean).join(" ") || undefined}
      />
      {hint && <small id={hintId}>{hint}</small>}
    </label>
  );
}

/** What went wrong, read aloud when it appears. */
export function Problem({ id, children }: { id?: string; children: string }) {
  return (
    <p class="why no" id={id} role="alert" hidden={!children}>
      <Icon name="bang" />
      <span>{children}</span>
    </p>
  );
}
