/** The faces of people and groups. Decoration: the name is always next to them. */

import { type ChannelId, type ChannelInfo, groupPhoto, type UserId } from "@throng/client";
import { useContext, useState } from "preact/hooks";
import { addressOf } from "../base/server.ts";
import { crowd, face, sign } from "../model/face.ts";
import { initial } from "../model/text.ts";
import { SessionContext, useOnline } from "./hooks.ts";
import { card } from "./name.tsx";

interface FaceProps {
  readonly user: UserId;
  readonly name: string | undefined;
  /** For people whom the session does not know. */
  readonly photo?: string | undefined;
  readonly size?: "big" | "wee" | "";
  readonly isOnline?: boolean;
}

export function Face({ user, name, photo, size = "", isOnline = false }: FaceProps) {
  const { hue, shape } = face(user);
  const known = useContext(SessionContext)?.people.snapshot.profiles.get(user);
  const onClick = ({ currentTarget }: { currentTarget: Element }) => {
    if (!currentTarget.closest("a, button, [role=option]")) card.set(user);
  };
  return (
    <i class={`p ${shape} ${size} ${isOnline ? "on" : ""}`} style={{ "--h": hue }} aria-hidden="true" onClick={onClick}>
      {initial(name ?? "")}
      <Photo path={photo ?? known?.photo} />
    </i>
  );
}

/** The face of a chat: of the other person, or of the group. */
export function ChatFace({ info, name }: { info: ChannelInfo; name: string }) {
  const isOnline = useOnline();
  if (info.class === "direct") {
    const { peer } = info;
    if (peer) return <Face user={peer} name={name} size="big" isOnline={isOnline(peer)} />;
    return <i class="p b big out" aria-hidden="true" />;
  }
  return <GroupFace id={info.id} name={info.name || name} avatar={info.avatar} />;
}

export function GroupFace({ id, name, avatar = "" }: { id: ChannelId; name: string; avatar?: string | undefined }) {
  const { hue, shapes } = crowd(id);
  return (
    <span class="crowd" style={{ "--g": hue }} aria-hidden="true">
      <span>{sign(name)}</span>
      {shapes.map((shape) => (
        <i class={`p ${shape}`} />
      ))}
      <Photo path={groupPhoto(id, avatar)} />
    </span>
  );
}

/** Covers the initials once it has loaded. They stay if it does not load. */
function Photo({ path }: { path: string | undefined }) {
  const [loaded, setLoaded] = useState("");
  if (!path) return null;
  const state = loaded === path ? "photo" : "photo awaited";
  return <img key={path} class={state} src={addressOf(path)} alt="" loading="lazy" onLoad={() => setLoaded(path)} />;
}
