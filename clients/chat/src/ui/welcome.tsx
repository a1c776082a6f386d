/** What the main part shows while no chat is open. */

import { useRef } from "preact/hooks";
import { hrefOf } from "../route.ts";
import { Face } from "./face.tsx";
import { useSession, useView } from "./hooks.ts";

export function Start() {
  const { client } = useSession();
  const channels = useView(client.channels);
  const { status } = useView(client.state);
  // The list is complete when the client is online for the first time. Until then no chats means nothing.
  const isComplete = useRef(false);
  isComplete.current ||= status === "online";
  return <main class="solo">{channels.length ? <NothingOpen /> : isComplete.current && <Welcome />}</main>;
}

/** The first steps on a new server: two windows are two people. */
function Welcome() {
  const { me, people } = useSession();
  useView(people);
  return (
    <div class="calm">
      <div>
        <p class="crew">
          <Face user={me} name={people.nameOf(me)} />
          <i class="p b out" aria-hidden="true" />
          <i class="p c out" aria-hidden="true" />
          <i class="p d out" aria-hidden="true" />
        </p>
        <h1>No chats yet</h1>
        <p>Write to someone who has an account here. Or try it alone: a second window can be a second person.</p>
        <ol class="steps">
          <li>
            <p>
              <a class="btn" href={hrefOf.signUp} target="_blank" rel="noopener">
                Open a second window
              </a>
            </p>
          </li>
          <li>
            <p>
              Create another account there, <b>bob</b> for example.
            </p>
          </li>
          <li>
            <p>Come back here and write to bob.</p>
          </li>
        </ol>
        <p>
          <a class="go" href={hrefOf.new}>
            New chat
          </a>
        </p>
      </div>
    </div>
  );
}

function NothingOpen() {
  return (
    <div class="calm">
      <div>
        <h1>No chat is open</h1>
        <p class="soft">Choose one from the list, or start a new one.</p>
        <p>
          <a class="btn" href={hrefOf.new}>
            New chat
          </a>
        </p>
      </div>
    </div>
  );
}
