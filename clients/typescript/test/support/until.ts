/**
 * The time limit of every wait in the tests. It only detects hangs: no wait takes this long, not even on a busy machine
 * with a slow disk. To show that something is quick, count its requests instead of lowering the limit.
 */
export const PATIENCE_MS = 60_000;

/** The longest pause between two reads. Reading a page without pauses would take a core from what the test waits for. */
const PAUSE_MAX_MS = 50;

/** Reads a state until it is as expected, and returns it. */
export async function untilIs<T>(read: () => Promise<T>, isExpected: (state: T) => unknown): Promise<T> {
  const end = Date.now() + PATIENCE_MS;
  for (let pause = 5; ; pause = Math.min(2 * pause, PAUSE_MAX_MS)) {
    const state = await read();
    if (isExpected(state)) return state;
    if (Date.now() > end) throw new Error(`not in time: ${isExpected}; the last state was ${JSON.stringify(state)}`);
    await new Promise((resolve) => setTimeout(resolve, pause));
  }
}

/** Waits until a condition holds. */
export async function until(condition: () => unknown): Promise<void> {
  for (const end = Date.now() + PATIENCE_MS; !condition();) {
    if (Date.now() > end) throw new Error(`not in time: ${condition}`);
    await new Promise((resolve) => setTimeout(resolve, 5));
  }
}
