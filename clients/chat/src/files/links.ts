/** The addresses of files in messages. They expire, so each use asks for them again. */

import type { Attachment } from "@throng/client";
import { isEncrypted } from "@throng/client/encryption";
import type { Link } from "@throng/client/files";
import { useContext, useEffect, useRef, useState } from "preact/hooks";
import { LiveLinks, useChat } from "../ui/chat-context.ts";
import { useSession } from "../ui/hooks.ts";
import { contentOf } from "./encrypted.ts";
import { uploadsOf } from "./uploads.ts";
import { loadProblem } from "./words.ts";

export type Locate = (file: Attachment, isRefused?: boolean, isPicture?: boolean) => Promise<Link>;

/** A link that fails within this time has not expired, so a new one would not help. */
const YOUNG_MS = 30_000;

/** Undefined until the message is stored, and in a request, where nothing is loaded. */
export function useLocate(seq: number | undefined): Locate | undefined {
  const { transfers, decrypted } = uploadsOf(useSession());
  const { id } = useChat().channel;
  if (!useContext(LiveLinks) || !seq) return undefined;
  const locate: Locate = async (file, isRefused) =>
    (await transfers.links(id, seq, isRefused)).get(file.id) ?? Promise.reject({ rule: "give up" });
  return isEncrypted(id)
    ? (file, isRefused, isPicture = false) => decrypted.link(file, () => locate(file, isRefused), isPicture)
    : locate;
}

/** The link for an element that loads a file. It loads nothing without `file` or `locate`. */
export function useLink(file: Attachment | undefined, locate: Locate | undefined, isPicture = false) {
  const [link, setLink] = useState<Link>();
  const [problem, setProblem] = useState("");
  const [attempt, setAttempt] = useState(0);
  const loadedAt = useRef(0);
  const { state } = useSession().client;
  const retry = () => {
    setLink(undefined);
    setProblem("");
    setAttempt(attempt + 1);
  };
  useEffect(() => {
    if (!file || !locate) return undefined;
    let isCurrent = true;
    loadedAt.current = Date.now();
    locate(file, attempt > 0, isPicture).then(
      (found) => isCurrent && setLink(found),
      (error) => isCurrent && setProblem(loadProblem(error)),
    );
    return () => void (isCurrent = false);
  }, [contentOf(file), !locate, attempt]);
  useEffect(() => {
    if (!problem) return undefined;
    // The browser reports only its own network, and the client only a new session.
    addEventListener("online", retry);
    const end = state.subscribe(() => state.snapshot.status === "online" && retry());
    return () => {
      end();
      removeEventListener("online", retry);
    };
  }, [problem]);
  const onError = () => (Date.now() - loadedAt.current > YOUNG_MS ? retry() : setProblem(loadProblem(undefined)));
  return { link, problem, retry, onError };
}

/** Saves a file. Returns what went wrong, or nothing. */
export async function download(file: Attachment, locate: Locate): Promise<string> {
  try {
    const { url: href } = await locate(file);
    // Browsers ignore `download` for other origins, such as that of S3. The file must not replace the app then.
    Object.assign(document.createElement("a"), {
      href,
      download: file.name ?? "",
      target: "_blank",
      rel: "noopener",
    }).click();
    return "";
  } catch (error) {
    return loadProblem(error);
  }
}
