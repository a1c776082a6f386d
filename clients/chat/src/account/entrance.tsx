/** The ways in other than a password: an invitation, a link that resets a password, and the OpenID provider. */

import type { Account, Accounts, ThrongError } from "@throng/client";
import { directory } from "@throng/client/directory";
import { useEffect, useState } from "preact/hooks";
import { replacePage } from "../base/history.ts";
import { hrefOf, replace } from "../base/route.ts";
import { SERVER } from "../base/server.ts";
import { write } from "../base/storage.ts";
import { rich } from "../language/rich.ts";
import { t } from "../language/texts.ts";
import { type Challenge, challengeOf } from "../model/challenge.ts";
import { PASSWORD } from "../model/rules.ts";
import { full } from "../model/time.ts";
import { Art } from "../ui/art.tsx";
import { Field, Problem } from "../ui/field.tsx";
import { later } from "../ui/later.tsx";
import type { EntranceProps } from "../ui/more-api.ts";
import { Title } from "../ui/title.tsx";
import { useAttempt } from "../ui/use-attempt.ts";
import { Form, KeepPrograms } from "./form.tsx";
import { LanguageChoice } from "./language.tsx";
import { FLOW, ProviderButton, WAS_USED } from "./provider.tsx";
import { askPublicly } from "./requests.ts";
import { SecondStep } from "./second-factor.tsx";

const FirstProfile = later("FirstProfile");

interface Offer {
  /** The name of a group, if the link is one of its invitations. */
  readonly group?: string;
  readonly from?: string;
  /** The end of the username, if the link admits a guest. */
  readonly nameSuffix?: string | undefined;
  readonly guestUntil?: number | undefined;
  readonly account?: string;
  /** Whether the link moves that account to the provider, instead of resetting its password. */
  readonly oidc?: boolean;
  /** Whether an import or a directory has made that account, and its owner has never logged in. */
  readonly unclaimed?: boolean;
  readonly program_keys: number;
  readonly role: string;
}

/** The codes of groups are signed, and much longer than the server's own. */
const isOfGroup = (code = "") => code.length > 64;

const directoryOf = ({ token }: Accounts) => directory({ url: SERVER, token });

async function inspect(accounts: Accounts, code: string): Promise<Offer> {
  if (!isOfGroup(code)) return askPublicly<Offer>("POST", "/v1/links/inspect", { code });
  const { group, inviter, nameSuffix, guestUntil } = await directoryOf(accounts).invitation(code);
  const offer = {
    group: group.name || t("a-group"),
    program_keys: 0,
    role: "member",
    nameSuffix,
    guestUntil,
  };
  return inviter ? { ...offer, from: inviter.displayName } : offer;
}

/** Takes the secret out of the address and the history. */
const leaveFor = (href: string) => replace(location.pathname + href);

export function Entrance({ accounts, place: { code }, onEnter }: EntranceProps) {
  const [offer, setOffer] = useState<Offer>();
  const [problem, attempt] = useAttempt("manage");
  const [challenge, setChallenge] = useState<Challenge>();
  const enter = (path: string, body: Record<string, unknown>, href?: string) =>
    accounts.enter(path, body).then(
      (account) => admit(account, href),
      (error) => {
        const next = challengeOf(error, path, body, String(offer?.account ?? body.name));
        if (!next) throw error;
        setChallenge(next);
      },
    );
  const [unnamed, setUnnamed] = useState<{ account: Account; href: string | undefined }>();
  const admit = async (account: Account, href?: string) => {
    const link = code || invitation;
    // If this fails, the page of the invitation says why, and offers to join.
    const join = () =>
      directoryOf(accounts)
        .accept(link)
        .then(hrefOf.chat, () => hrefOf.invite(link));
    const next = isOfGroup(link) ? await join() : href;
    if (!account.profile.mayRename && (!offer || offer.account)) return finish(account, next);
    // The link has been used, so a reload must lead to the chats.
    replacePage(location.pathname + (next ?? hrefOf.chats));
    setUnnamed({ account, href: next });
  };
  const finish = async ({ device, profile }: Account, href = hrefOf.chats) => {
    // A reset has ended the account's other logins. A refresh finds that out, and deletes their chats from this
    // browser.
    for (const old of accounts.all.filter(
      (old) => offer?.account && old.device !== device && old.profile.id === profile.id,
    )) {
      accounts.use(old.device);
      await accounts.refresh().catch(() => {});
    }
    onEnter(accounts.use(device));
    leaveFor(href);
  };
  const [{ flow = "", invitation, href, renews }] = useState(() =>
    code ? {} : JSON.parse(sessionStorage.getItem(FLOW) ?? "{}"),
  );
  const complete = async () => {
    sessionStorage.removeItem(FLOW);
    write(WAS_USED, "yes");
    if (!renews) return inTurn(() => enter("/v1/oidc/login", { flow, invitation, query: location.search }, href));
    const account = accounts.use(renews);
    await accounts.request("POST", "/v1/oidc/confirm", { flow, query: location.search });
    onEnter(account);
    leaveFor(href);
  };
  useEffect(() => attempt(code ? inspect(accounts, code).then(setOffer) : complete()), []);
  return (
    <div class="sign-in">
      <main class="fields">
        {unnamed ? (
          <FirstProfile
            accounts={accounts}
            account={unnamed.account}
            onDone={() => finish(unnamed.account, unnamed.href)}
          />
        ) : !offer ? (
          <Title text={problem ? t("that-did-not-work") : t("one-moment")} />
        ) : challenge ? (
          <SecondStep
            accounts={accounts}
            challenge={challenge}
            onEnter={admit}
            onBack={() => setChallenge(undefined)}
          />
        ) : (
          <OfferForm offer={offer} code={code} enter={enter} />
        )}
        <Problem>{problem}</Problem>
        {problem && invitation && <ProviderButton invitation={invitation} />}
        <p hidden={!!unnamed}>
          <button type="button" class="txt" onClick={() => leaveFor(offer?.group ? hrefOf.invite(code) : hrefOf.chats)}>
            {offer?.group ? t("i-have-an-account") : t("go-to-throng")}
          </button>
        </p>
        {!unnamed && !challenge && code && <LanguageChoice />}
      </main>
      <Art />
    </div>
  );
}

/** An office has one address. The provider's code is still unused after a refusal for that, and lasts about this long. */
const TURN_MS = 60_000;

async function inTurn(logIn: () => Promise<void>): Promise<void> {
  for (const end = performance.now() + TURN_MS; ;) {
    try {
      return await logIn();
    } catch (error) {
      const { code, retryAfterMs = 0 } = error as Partial<ThrongError>;
      if (code !== "rate_limited" || performance.now() + retryAfterMs > end) throw error;
      await new Promise((resolve) => setTimeout(resolve, retryAfterMs + Math.random() * 2_000));
    }
  }
}

function invitingText({ from, group, role }: Offer) {
  const name = <bdi>{from}</bdi>;
  if (group) return from ? rich("name-invites-group", { name, group }) : rich("invited-group", { group });
  if (role === "admin") return from ? rich("name-invites-admin", { name }) : t("invited-admin");
  if (role === "moderator") return from ? rich("name-invites-moderator", { name }) : t("invited-moderator");
  return from ? rich("name-invites-you", { name }) : t("you-are-invited");
}

interface OfferFormProps {
  readonly offer: Offer;
  readonly code: string;
  readonly enter: (path: string, body: Record<string, unknown>) => Promise<void>;
}

function OfferForm({ offer, code, enter }: OfferFormProps) {
  const hint = t("least-min-characters-short", { min: PASSWORD.min });
  const suffix = offer.nameSuffix ?? "";
  // The server would add it too, but a password manager saves what the field has.
  const addSuffix = ({ currentTarget: field }: { currentTarget: HTMLInputElement }) => {
    const name = field.value.trim();
    if (name && !name.endsWith(suffix)) field.value = name + suffix;
  };
  const claiming = offer.unclaimed && (
    <>
      <Title text={t("mail-claim-title")} />
      <p>{rich("mail-claim-text", { name: <bdi>{offer.account}</bdi> })}</p>
    </>
  );
  if (offer.oidc) {
    return (
      <>
        {claiming || (
          <>
            <Title text={t("switch-single-sign")} />
            <p>{rich("name-account-keeps-chats", { name: offer.account })}</p>
          </>
        )}
        <ProviderButton invitation={code} />
      </>
    );
  }
  return offer.account ? (
    <Form
      verb={t("save-and-log-in")}
      act={({ password, keep_programs }) =>
        enter("/v1/password/reset", { code, password, end_programs: !keep_programs })
      }
    >
      {claiming || (
        <>
          <Title text={t("choose-a-new-password")} />
          <p>{rich("name-all-devices-account", { name: offer.account })}</p>
        </>
      )}
      <Field label={t("new-password")} name="password" type="password" autocomplete="new-password" hint={hint} />
      {!claiming && <KeepPrograms count={offer.program_keys} />}
    </Form>
  ) : (
    <>
      <Form
        verb={t("create-account")}
        act={({ name, shown, password }) =>
          enter("/v1/accounts", {
            name: name?.trim(),
            display_name: shown?.trim() || undefined,
            password,
            invitation: code,
          })
        }
      >
        <Title text={t("create-an-account")} />
        <p>{invitingText(offer)}</p>
        {suffix && <p class="soft">{t("guest-you-are")}</p>}
        {offer.guestUntil && <p class="soft">{t("guest-your-end", { time: full(offer.guestUntil) })}</p>}
        <Field label={t("full-name")} name="shown" isOptional />
        <Field
          label={t("username")}
          name="name"
          autocomplete="username"
          hint={suffix ? t("guest-name-suffix", { suffix: `\u200e${suffix}` }) : t("others-mention")}
          onChange={addSuffix}
        />
        <Field label={t("password")} name="password" type="password" autocomplete="new-password" hint={hint} />
      </Form>
      <ProviderButton invitation={code} />
    </>
  );
}
