/** No wait takes this long, not even on a busy machine with a slow disk. */
export const PATIENCE_MS = 15_000;

/** Reads a state until it is as expected, and returns it. */
export async function untilIs<T>(
  read: () => Promise<T>,
  isExpected: (state: T) => unknown,
  patienceMs = PATIENCE_MS,
): Promise<T> {
  for (const end = Date.now() + patienceMs; ; ) {
    const state = await read();
    if (isExpected(state)) return state;
    if (Date.now() > end) throw new Error(`not in time: ${isExpected}; the last state was ${JSON.stringify(state)}`);
    await new Promise((resolve) => setTimeout(resolve, 5));
  }
}

/** Waits until a condition holds. */
export async function until(condition: () => unknown): Promise<void> {
  for (const end = Date.now() + PATIENCE_MS; !condition(); ) {
    if (Date.now() > end) throw new Error(`not in time: ${condition}`);
    await new Promise((resolve) => setTimeout(resolve, 5));
  }
}
