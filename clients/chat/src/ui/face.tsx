/** The faces of people and groups. Decoration: the name is always next to them. */

import type { ChannelInfo, UserId } from "@throng/client";
import { crowd, face, sign } from "../model/face.ts";
import { initial } from "../model/text.ts";
import { useOnline } from "./hooks.ts";

interface FaceProps {
  readonly user: UserId;
  readonly name: string | undefined;
  readonly size?: "big" | "wee" | "";
  readonly isOnline?: boolean;
}

export function Face({ user, name, size = "", isOnline = false }: FaceProps) {
  const { hue, shape } = face(user);
  return (
    <i class={`p ${shape} ${size} ${isOnline ? "on" : ""}`} style={{ "--h": hue }} aria-hidden="true">
      {initial(name ?? "")}
    </i>
  );
}

/** The face of a chat: of the other person, or a sign for a group. */
export function ChatFace({ info, name }: { info: ChannelInfo; name: string }) {
  const isOnline = useOnline();
  if (info.class === "direct") {
    const { peer } = info;
    if (peer) return <Face user={peer} name={name} size="big" isOnline={isOnline(peer)} />;
    return <i class="p b big out" aria-hidden="true" />;
  }
  const { hue, shapes } = crowd(info.id);
  return (
    <span class="crowd" style={{ "--g": hue }} aria-hidden="true">
      <span>{sign(name)}</span>
      {shapes.map((shape) => (
        <i class={`p ${shape}`} />
      ))}
    </span>
  );
}
