/** Heavy parts that load only when something needs them. */

import { useEffect, useState } from "preact/hooks";

/** Pause after a failed attempt. */
const RETRY_MS = 5_000;

/** Makes a hook that returns a module as soon as it is loaded. A component that does not want it is not drawn again. */
export function onDemand<T extends object>(load: () => Promise<T>): (isWanted: boolean) => T | undefined {
  let loaded: T | undefined;
  return (isWanted) => {
    const [attempt, redraw] = useState({});
    const isMissing = isWanted && !loaded;
    useEffect(() => {
      if (!isMissing) return;
      let timer: ReturnType<typeof setTimeout> | undefined;
      load().then(
        (module) => {
          loaded = module;
          redraw({});
        },
        () => (timer = setTimeout(() => redraw({}), RETRY_MS)),
      );
      return () => clearTimeout(timer);
    }, [isMissing, attempt]);
    return isWanted ? loaded : undefined;
  };
}
