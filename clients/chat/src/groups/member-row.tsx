/** A member of a group, and what admins and owners can do about them. */

import type { Channel, Member, Role } from "@throng/client";
import { useRef, useState } from "preact/hooks";
import { handleOf, isWebhook } from "../model/names.ts";
import { mayModerate, ROLE_NAMES, rolesToGive } from "../model/roles.ts";
import { Dialog } from "../ui/dialog.tsx";
import { Face } from "../ui/face.tsx";
import { useOnline, useSession } from "../ui/hooks.ts";
import { Icon } from "../ui/icons.tsx";
import { Name } from "../ui/name.tsx";
import { placeMenu } from "../ui/place-menu.ts";

const CHOICES: Readonly<Record<Role, string>> = {
  owner: "Make owner",
  admin: "Make admin",
  member: "Make member",
  reader: "Allow reading only",
};

interface MemberRowProps {
  readonly channel: Channel;
  readonly member: Member;
  /** The user's own role. */
  readonly own: Role;
  /** Whether the member was online when the list opened. */
  readonly isHere: boolean;
  readonly onAct: (action: Promise<void>) => void;
}

export function MemberRow({ channel, member, own, isHere, onAct }: MemberRowProps) {
  const { user, role, until } = member;
  const { me, people } = useSession();
  const profile = people.profile(user);
  const name = people.nameOf(user) ?? "…";
  const isOnline = useOnline();
  const isMuted = until > Date.now();
  return (
    <li class="set">
      <Face user={user} name={name} size="big" isOnline={isHere || isOnline(user)} />
      <div>
        <b class="cut">
          <Name user={user}>{name}</Name>
        </b>
        <small class="soft cut">{user === me ? "You" : profile && handleOf(profile)}</small>
      </div>
      <span class="soft">{isMuted ? "Muted" : ROLE_NAMES[role]}</span>
      {user !== me && mayModerate(own, role) && (
        <MemberMenu channel={channel} member={member} name={name} own={own} isMuted={isMuted} onAct={onAct} />
      )}
    </li>
  );
}

interface MemberMenuProps extends Omit<MemberRowProps, "isHere"> {
  readonly name: string;
  readonly isMuted: boolean;
}

function MemberMenu({ channel, member: { user, role }, name, own, isMuted, onAct }: MemberMenuProps) {
  const menu = useRef<HTMLDivElement>(null);
  const id = `member-${user}`;
  const item = (label: string, action: () => Promise<void>) => (
    <button
      type="button"
      onClick={() => {
        menu.current?.hidePopover();
        onAct(action());
      }}
    >
      {label}
    </button>
  );
  const [isAsking, setAsking] = useState(false);
  const ban = () => {
    setAsking(false);
    onAct(channel.ban(user));
  };
  const others = rolesToGive(own).filter((other) => other !== role && !(other === "owner" && isWebhook(user)));
  return (
    <>
      <button
        type="button"
        class="ico"
        aria-label={`Change ${name}`}
        popovertarget={id}
        onClick={({ currentTarget }) => placeMenu(id, currentTarget)}
      >
        <Icon name="more" />
      </button>
      <div id={id} class="menu" popover="auto" ref={menu}>
        {others.map((other) => item(CHOICES[other], () => channel.setRole(user, other)))}
        {isMuted ? item("Unmute", () => channel.mute(user, 0)) : item("Mute", () => channel.mute(user))}
        {item("Remove", () => channel.remove(user))}
        {item("Ban", async () => setAsking(true))}
      </div>
      {isAsking && (
        <Dialog title={`Ban ${name}?`} onClose={() => setAsking(false)}>
          <p>They are removed from this group, and can’t return until an admin unbans them.</p>
          <p class="soft">A ban covers a person together with their bots. To stop only a bot, remove it.</p>
          <p class="acts">
            <button type="button" class="go" onClick={ban}>
              Ban
            </button>
            <button type="button" class="btn" onClick={() => setAsking(false)}>
              Cancel
            </button>
          </p>
        </Dialog>
      )}
    </>
  );
}
