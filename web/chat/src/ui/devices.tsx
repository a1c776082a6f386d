/** The devices on which the user is logged in. */

import { devices, type Device } from "@throng/client/accounts";
import { useEffect, useState } from "preact/hooks";
import { activity } from "../model/time.ts";
import { Problem } from "./field.tsx";
import { useSession } from "./hooks.ts";
import { useAttempt } from "./use-attempt.ts";

export function Devices() {
  const remote = devices(useSession().accounts);
  const [list, setList] = useState<readonly Device[]>([]);
  const [problem, attempt] = useAttempt("device");
  useEffect(() => attempt(remote.list().then(setList)), []);
  const logOut = async (id: string) => {
    await remote.logout(id);
    setList((list) => list.filter((other) => other.id !== id));
  };
  return (
    <>
      <ul aria-label="Devices">
        {list.map(({ id, name = "Unnamed device", refreshedAt, isCurrent }) => (
          <li key={id} class="set">
            <div>
              <b class="cut">{name}</b>
              <small class="soft cut">{isCurrent ? "This device" : activity(refreshedAt, Date.now())}</small>
            </div>
            {!isCurrent && (
              <button type="button" class="btn sm" onClick={() => attempt(logOut(id))}>
                Log out<span class="hush"> {name}</span>
              </button>
            )}
          </li>
        ))}
      </ul>
      <Problem>{problem}</Problem>
    </>
  );
}
