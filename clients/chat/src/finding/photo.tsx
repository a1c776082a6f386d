/** Chooses and removes the photo of the user or of a group. */

import type { ComponentChildren } from "preact";
import { useRef, useState } from "preact/hooks";
import { Problem } from "../ui/field.tsx";
import { useAttempt } from "../ui/use-attempt.ts";
import { Crop } from "./crop.tsx";

/** Photos of phones stay well below this. */
const FILE_BYTES_MAX = 50_000_000;

interface PhotoProps {
  readonly hasPhoto: boolean;
  /** `null` removes the photo. */
  readonly save: (photo: Blob | null) => Promise<unknown>;
  /** The face as it is now. */
  readonly children: ComponentChildren;
}

export function Photo({ hasPhoto, save, children }: PhotoProps) {
  const input = useRef<HTMLInputElement>(null);
  const change = useRef<HTMLButtonElement>(null);
  const [picture, setPicture] = useState<ImageBitmap>();
  const [isUnreadable, setUnreadable] = useState(false);
  const [problem, attempt] = useAttempt("photo");
  const open = async ({ currentTarget }: { currentTarget: HTMLInputElement }) => {
    const [file] = currentTarget.files ?? [];
    currentTarget.value = ""; // so that the same file can be chosen again
    if (!file) return;
    const decoded = file.size > FILE_BYTES_MAX ? undefined : await createImageBitmap(file).catch(() => undefined);
    setUnreadable(!decoded);
    setPicture(decoded);
  };
  const remove = () => {
    change.current?.focus();
    attempt(save(null));
  };
  return (
    <div class="card">
      {children}
      <div>
        <p class="acts">
          <button ref={change} type="button" class="btn sm" onClick={() => input.current?.click()}>
            {hasPhoto ? "Change photo" : "Add a photo"}
          </button>
          {hasPhoto && (
            <button type="button" class="btn sm" onClick={remove}>
              Remove photo
            </button>
          )}
        </p>
        <Problem>
          {isUnreadable ? "This file is too large, or not a picture that this browser can read." : problem}
        </Problem>
      </div>
      <input ref={input} type="file" accept="image/*" hidden onChange={open} />
      {picture && <Crop picture={picture} save={save} onClose={() => setPicture(undefined)} />}
    </div>
  );
}
