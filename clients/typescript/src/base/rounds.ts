/** Runs a task until there is nothing left to do, one round after the other. */
export class Rounds {
  #isRunning = false;
  #isDue = false;

  /** Runs the task, which must not fail. A call during a round leads to another one. */
  async run(task: () => Promise<void>): Promise<void> {
    this.#isDue = true;
    if (this.#isRunning) return;
    this.#isRunning = true;
    while (this.#isDue) {
      this.#isDue = false;
      await task();
    }
    this.#isRunning = false;
  }
}
