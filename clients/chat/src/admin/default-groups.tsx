/** The groups that new people join. */

import type { ChannelId } from "@throng/client";
import { isEncrypted } from "@throng/client/encryption";
import { Choice, OwnPassword } from "../account/form.tsx";
import { useSession, useView } from "../ui/hooks.ts";
import { Icon } from "../ui/icons.tsx";
import { type Question, Section, useList, useQuestion } from "./parts.tsx";

interface DefaultGroup {
  readonly id: ChannelId;
  readonly name: string;
  readonly admits: boolean;
}

const adding = (options: Record<ChannelId, string>): Question => ({
  title: "Add a default group",
  verb: "Add",
  content: (
    <>
      <p>Everyone who gets an account from now on joins it, as long as you are an admin and may add people there.</p>
      <Choice label="Group" name="group" options={options} />
      <OwnPassword />
    </>
  ),
  request: ({ group, password }) => ["PUT", `default-groups/${group}`, { password }],
});

const removing = (id: ChannelId): Question => ({
  title: "Remove this default group?",
  verb: "Remove",
  content: <p>New people no longer join it. Its members stay.</p>,
  request: () => ["DELETE", `default-groups/${id}`],
});

export function DefaultGroups() {
  const session = useSession();
  const [list, problem] = useList<{ groups: DefaultGroup[] }>("default-groups");
  const [dialog, ask] = useQuestion();
  const chosen = new Set(list?.groups.flatMap(({ id, admits }) => (admits ? id : [])));
  const own = useView(session.client.channels).filter(
    (info) => info.class !== "direct" && !info.isRequest && !isEncrypted(info.id) && !chosen.has(info.id),
  );
  const add = () => ask(adding(Object.fromEntries(own.map((info) => [info.id, session.title(info)]))));
  const nameOf = ({ id, name }: DefaultGroup) =>
    name || session.title(session.client.channel(id).info.snapshot) || `Group #${id.slice(-4)}`;
  return (
    <Section
      title="Default groups"
      problem={problem}
      tool={
        own.length > 0 && (
          <button type="button" class="btn" onClick={add}>
            Add a default group
          </button>
        )
      }
    >
      <ul>
        {list?.groups.map((group) => (
          <li key={group.id} class="set line">
            <div>
              <b class="cut">{nameOf(group)}</b>
              {!group.admits && (
                <small class="soft">No one joins: the admin who chose it can’t add people any more.</small>
              )}
            </div>
            <button
              type="button"
              class="ico"
              aria-label={`Remove: ${nameOf(group)}`}
              onClick={() => ask(removing(group.id))}
            >
              <Icon name="x" />
            </button>
          </li>
        ))}
      </ul>
      {list?.groups.length === 0 && (
        <p class="line soft">New people begin without a chat. Create a group, and add it here.</p>
      )}
      {dialog}
    </Section>
  );
}
