/** What someone without any chat sees. */

import { useMe } from "../account/requests.ts";
import { hrefOf } from "../base/route.ts";
import { maySignUp } from "../base/server.ts";
import { ColleaguesLink } from "../finding/colleagues.tsx";
import { Face } from "../ui/face.tsx";
import { useSession, useView } from "../ui/hooks.ts";

/** The first steps on a new server: two windows are two people. */
export function Welcome() {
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
        <p>
          Write to someone who has an account here.
          {maySignUp() && " Or try it alone: a second window can be a second person."}
        </p>
        {maySignUp() && <Steps />}
        <Invite />
        <ColleaguesLink />
        <p>
          <a class="go" href={hrefOf.new}>
            New chat
          </a>
        </p>
      </div>
    </div>
  );
}

/** The same for a narrow window, which shows only the list of chats. */
export function WelcomeRow() {
  return (
    <li class="begin">
      <h2>No chats yet</h2>
      <p class="soft">Write to someone who has an account here, or start a group.</p>
      <Invite />
      <ColleaguesLink />
      <a class="go" href={hrefOf.new}>
        Start a chat
      </a>
    </li>
  );
}

function Steps() {
  return (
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
  );
}

function Invite() {
  return useMe()?.role === "admin" ? (
    <p>
      <a class="btn" href="#/admin/invitations">
        Invite people
      </a>
    </p>
  ) : null;
}
