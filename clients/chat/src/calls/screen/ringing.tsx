/** An incoming call. It takes no focus, so that typing cannot answer it. */

import type { Ring } from "@throng/client/calls";
import { useEffect, useRef, useState } from "preact/hooks";
import { rich } from "../../language/rich.ts";
import { t } from "../../language/texts.ts";
import { handle } from "../../model/names.ts";
import { notifierOf } from "../../session/notifier.ts";
import { announce } from "../../ui/announcer.tsx";
import { Face } from "../../ui/face.tsx";
import { useSession, useView } from "../../ui/hooks.ts";
import { Key } from "../parts.tsx";
import { usePhone } from "./phone.ts";
import { useTone } from "./tones.ts";

const MOVE_MS = 250;

export function Ringing({ ring, isBusy }: { ring: Ring; isBusy: boolean }) {
  const session = useSession();
  const phone = usePhone();
  const info = useView(session.client.channel(ring.channel).info);
  useView(session.people);
  const name = session.people.markedName(ring.caller);
  const login = session.people.profile(ring.caller)?.name;
  const kind = ring.isVideo ? t("video-call") : t("voice-call");
  const [mayDisturb, setMayDisturb] = useState(false);
  useEffect(
    () =>
      void notifierOf(session)
        .quiet.isOn()
        .then((isOn) => setMayDisturb(!isOn)),
    [],
  );
  useEffect(
    () =>
      void (name && announce(ring.isVideo ? t("video-call-from-name", { name }) : t("voice-call-from-name", { name }))),
    [name],
  );
  useTone(mayDisturb && !isBusy ? "incoming" : undefined);
  const host = useReachable();
  return (
    <div ref={host} class="ring-host">
      <section class="ringing" aria-label={t("incoming-call")}>
        <Face user={ring.caller} name={name} />
        <div>
          <h2>
            <bdi>{name ?? "…"}</bdi>
          </h2>
          <p class="soft">
            {info.class === "direct"
              ? kind + (login ? ` · ${handle(login)}` : "")
              : rich("call-in-chat", { call: kind, chat: <bdi>{session.title(info)}</bdi> })}
          </p>
        </div>
        <div class="call-keys">
          <Key icon="phone" look="end" onClick={() => phone.decline(ring)}>
            {t("calls-decline")}
          </Key>
          {ring.isVideo && !isBusy && (
            <Key icon="mic" onClick={() => phone.answer(ring, false)}>
              {t("voice-only")}
            </Key>
          )}
          <Key icon={ring.isVideo ? "camera" : "phone"} look="yes" onClick={() => phone.answer(ring, ring.isVideo)}>
            {isBusy ? t("end-and-answer") : t("answer")}
          </Key>
        </div>
      </section>
    </div>
  );
}

/** An open dialog makes the rest of the page inert, so the child of this element moves into it. */
function useReachable() {
  const host = useRef<HTMLDivElement>(null);
  useEffect(() => {
    const [home, card] = [host.current!, host.current!.firstElementChild!];
    const move = () => {
      const parent = [...document.querySelectorAll("dialog:modal")].at(-1) ?? home;
      if (card.parentNode !== parent) parent.append(card);
    };
    move();
    const timer = setInterval(move, MOVE_MS);
    return () => {
      clearInterval(timer);
      card.remove();
    };
  }, []);
  return host;
}
