import { useState } from "preact/hooks";
import { type Action, sentence } from "../model/errors.ts";

/** Returns why the last attempt failed, and a function that waits for the outcome of the next one. */
export function useAttempt(action: Action): [problem: string, attempt: (outcome: Promise<unknown>) => void] {
  const [problem, setProblem] = useState("");
  const attempt = (outcome: Promise<unknown>) => {
    setProblem("");
    outcome.catch((error) => setProblem(sentence(error, action)));
  };
  return [problem, attempt];
}
