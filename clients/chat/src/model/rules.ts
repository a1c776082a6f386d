/** The server's rules for accounts, checked while typing so that no one has to wait for the answer. */

export const NAME = { min: 3, max: 32 };
export const PASSWORD = { min: 8, max: 256 };

/** What is wrong with a name for a new account, or nothing. */
export function nameProblem(name: string): string {
  if (name.length < NAME.min || name.length > NAME.max) return `Names have ${NAME.min} to ${NAME.max} characters.`;
  if (!isName(name)) return "Use only the letters a to z, digits, and the characters . _ -";
  return /\.\.|\.$/.test(name) ? "A name has no dot at its end, and no two in a row." : "";
}

export function passwordProblem(password: string): string {
  if (password.length < PASSWORD.min) return `Use at least ${PASSWORD.min} characters.`;
  return password.length > PASSWORD.max ? `Use at most ${PASSWORD.max} characters.` : "";
}

/** Whether someone can have this name. Capital letters count as small ones. */
export function isName(name: string): boolean {
  return /^[a-z0-9._-]{3,32}$/i.test(name);
}
