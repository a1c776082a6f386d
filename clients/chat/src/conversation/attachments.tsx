/**
 * The frames for the files of a message. They have their final size before their content, or the code for it, is
 * loaded.
 */

import { type ChannelEvent, filesOf } from "@throng/client";
import { frameOf, kindOf } from "../model/files.ts";
import { later } from "../ui/later.tsx";

const Attached = later("Attached");

interface AttachmentsProps {
  readonly message: Pick<ChannelEvent, "attributes">;
  /** Undefined until the message is stored. */
  readonly seq: number | undefined;
}

export function Attachments({ message, seq }: AttachmentsProps) {
  const files = filesOf(message);
  if (!files.length) return null;
  const pictures = files.filter((file) => ["photo", "video"].includes(kindOf(file)));
  const others = files.filter((file) => !pictures.includes(file));
  return (
    <div class="files">
      {[...pictures, ...others].map((file) => (
        <div class={`is-${kindOf(file)}`} style={pictures.length === 1 && file === pictures[0] ? frameOf(file) : {}}>
          <Attached key={file.id} file={file} pictures={pictures} seq={seq} />
        </div>
      ))}
    </div>
  );
}
