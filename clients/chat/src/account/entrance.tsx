/** The ways in other than a password: an invitation, a link that resets a password, and the OpenID provider. */

import type { Account, Accounts } from "@throng/client";
import { useEffect, useState } from "preact/hooks";
import { PASSWORD } from "../model/rules.ts";
import { hrefOf, replace, type Route } from "../route.ts";
import { Art } from "../ui/art.tsx";
import { Field, Problem } from "../ui/field.tsx";
import { Title } from "../ui/title.tsx";
import { useAttempt } from "../ui/use-attempt.ts";
import { Form } from "./form.tsx";
import { askPublicly } from "./requests.ts";

/** The key of the login that this window has begun. No other window can complete it. */
const FLOW = "throng.oidc";

interface EntranceProps {
  readonly accounts: Accounts;
  readonly place: Extract<Route, { page: "entrance" }>;
  readonly onEnter: (account: Account) => void;
}

interface Offer {
  readonly from?: string;
  readonly account?: string;
  readonly role: string;
}

/** Takes the secret out of the address and the history. */
const leaveFor = (href: string) => replace(location.pathname + href);

export function Entrance({ accounts, place: { code }, onEnter }: EntranceProps) {
  const [offer, setOffer] = useState<Offer>();
  const [problem, attempt] = useAttempt("manage");
  const enter = async (path: string, body: object, href = hrefOf.chats) => {
    const { device, profile } = await accounts.enter(path, body);
    // A reset has ended the account's other logins. A refresh finds that out, and deletes their chats from this browser.
    for (const old of accounts.all.filter((old) => offer?.account && old.device !== device && old.profile.id === profile.id)) {
      accounts.use(old.device);
      await accounts.refresh().catch(() => {});
    }
    onEnter(accounts.use(device));
    leaveFor(href);
  };
  const complete = async () => {
    const { flow = "", invitation, href } = JSON.parse(sessionStorage.getItem(FLOW) ?? "{}");
    sessionStorage.removeItem(FLOW);
    await enter("/v1/oidc/login", { flow, invitation, query: location.search }, href);
  };
  useEffect(() => attempt(code ? askPublicly<Offer>("POST", "/v1/links/inspect", { code }).then(setOffer) : complete()), []);
  const hint = `At least ${PASSWORD.min} characters. A short sentence works well.`;
  return (
    <div class="sign-in">
      <main class="fields">
        {!offer ? (
          <Title text={problem ? "That did not work" : "One moment…"} />
        ) : offer.account ? (
          <Form verb="Save and log in" act={({ password }) => enter("/v1/password/reset", { code, password })}>
            <Title text="Choose a new password" />
            <p>This is for <b>@{offer.account}</b>. All devices of that account will be logged out.</p>
            <Field label="New password" name="password" type="password" autocomplete="new-password" hint={hint} />
          </Form>
        ) : (
          <>
            <Form verb="Create account" act={({ name, password }) => enter("/v1/accounts", { name: name?.trim(), password, invitation: code })}>
              <Title text="Create an account" />
              <p>
                {offer.from ? <><bdi>{offer.from}</bdi> invites you</> : "You are invited"}
                {offer.role !== "member" && ` as ${offer.role}`}.
              </p>
              <Field label="Username" name="name" autocomplete="username" hint="Others find you by it. Add your full name later, in Settings." />
              <Field label="Password" name="password" type="password" autocomplete="new-password" hint={hint} />
            </Form>
            <ProviderButton invitation={code} />
          </>
        )}
        <Problem>{problem}</Problem>
        <p><button type="button" class="txt" onClick={() => leaveFor(hrefOf.chats)}>Go to Throng</button></p>
      </main>
      <Art />
    </div>
  );
}

/** Appears if the server has an OpenID provider. `isFresh`: it must ask who is there, as after a logout. */
export function ProviderButton({ invitation, isFresh = false }: { invitation?: string; isFresh?: boolean }) {
  const [name, setName] = useState<string>();
  const [problem, attempt] = useAttempt("manage");
  useEffect(() => void askPublicly<{ provider?: string }>("GET", "/v1/login").then(({ provider }) => setName(provider), () => {}), []);
  const begin = async () => {
    const { url, flow } = await askPublicly<{ url: string; flow: string }>("POST", `/v1/oidc/start?fresh=${isFresh}`);
    const href = invitation || location.hash === hrefOf.signUp ? hrefOf.chats : location.hash;
    sessionStorage.setItem(FLOW, JSON.stringify({ flow, invitation, href }));
    location.assign(url);
  };
  if (!name) return null;
  return (
    <>
      <button type="button" class="btn" onClick={() => attempt(begin())}>Continue with {name}</button>
      <Problem>{problem}</Problem>
    </>
  );
}
