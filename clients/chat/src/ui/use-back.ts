import { useEffect, useRef } from "preact/hooks";
import { useNarrow } from "./hooks.ts";

/** On a phone, a panel covers its chat. It gets an entry in the history, so that "Back" closes only the panel. */
export function useBack(onClose: () => void): void {
  const isNarrow = useNarrow();
  const close = useRef(onClose);
  close.current = onClose;
  useEffect(() => {
    if (!isNarrow) return;
    const { href } = location;
    const panel = Math.random();
    history.pushState({ panel }, "");
    const onPop = () => close.current();
    addEventListener("popstate", onPop);
    return () => {
      removeEventListener("popstate", onPop);
      // The panel was closed in another way, and its entry is still the current one.
      if (history.state?.panel === panel && location.href === href) history.back();
    };
  }, [isNarrow]);
}
