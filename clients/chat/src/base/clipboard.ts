/** Copies text. Browsers offer `navigator.clipboard` on https and localhost only. */
export function copy(text: string): void {
  if (navigator.clipboard) return void navigator.clipboard.writeText(text);
  const onCopy = (event: ClipboardEvent) => {
    event.clipboardData?.setData("text/plain", text);
    event.preventDefault();
  };
  document.addEventListener("copy", onCopy);
  document.execCommand("copy");
  document.removeEventListener("copy", onCopy);
}
