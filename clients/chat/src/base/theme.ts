/** Light or dark: the system's choice until the reader makes one, which this browser remembers. */

import { read, write } from "./storage.ts";

const KEY = "throng.theme";
const root = document.documentElement;

export function applyTheme(): void {
  const theme = read(KEY);
  if (theme === "light" || theme === "dark") root.dataset.theme = theme;
}

export function toggleTheme(): void {
  const isDark = root.dataset.theme
    ? root.dataset.theme === "dark"
    : matchMedia("(prefers-color-scheme: dark)").matches;
  root.dataset.theme = isDark ? "light" : "dark";
  write(KEY, root.dataset.theme);
}
