/** Previews of links, and the address for meetings. */

import { useEffect } from "preact/hooks";
import { OwnPassword } from "../account/form.tsx";
import { t } from "../language/texts.ts";
import { loadFeatures } from "../session/features.ts";
import { useSession } from "../ui/hooks.ts";
import { type Question, Section, useList, useQuestion } from "./parts.tsx";

interface Settings {
  readonly link_previews: boolean;
  readonly meeting_url: string;
}

const previewsOn: Question = {
  title: t("previews-turn-on"),
  verb: t("previews-turn-on"),
  content: (
    <>
      <p>{t("previews-text")}</p>
      <OwnPassword />
    </>
  ),
  request: (proof) => ["PATCH", "features", { link_previews: true, ...proof }],
};

const previewsOff: Question = {
  title: t("previews-turn-off"),
  verb: t("previews-turn-off"),
  content: <p>{t("previews-off-text")}</p>,
  request: () => ["PATCH", "features", { link_previews: false }],
};

const addressing = (present: string): Question => ({
  title: t("meetings-set"),
  verb: t("save"),
  content: (
    <>
      <label>
        {t("meetings-address")}
        <input name="meeting_url" type="url" dir="ltr" pattern="https://[^?#@]+" defaultValue={present} required />
        <small>{t("meetings-address-hint")}</small>
      </label>
      <OwnPassword />
    </>
  ),
  request: (values) => ["PATCH", "features", values],
});

const removing: Question = {
  title: t("meetings-remove"),
  verb: t("remove"),
  content: <p>{t("meetings-remove-text")}</p>,
  request: () => ["PATCH", "features", { meeting_url: "" }],
};

export function Features() {
  const session = useSession();
  const [settings, problem] = useList<Settings>("features");
  const [dialog, ask] = useQuestion();
  useEffect(() => settings && loadFeatures(session), [settings?.link_previews, settings?.meeting_url]);
  if (!settings) return <Section title={t("previews")} problem={problem} children={null} />;
  const { link_previews: hasPreviews, meeting_url: address } = settings;
  const button = (question: Question, look = "btn") => (
    <button type="button" class={look} onClick={() => ask(question)}>
      {question.title}
    </button>
  );
  return (
    <div class="half">
      <Section title={t("previews")} problem={problem} tool={button(hasPreviews ? previewsOff : previewsOn)}>
        <p class="line">{hasPreviews ? t("previews-are-on") : t("previews-are-off")}</p>
        <p class="line soft">{t("previews-text")}</p>
      </Section>
      <Section title={t("meetings")} problem="" tool={button(addressing(address))}>
        <p class="line">
          {address ? <bdi>{address}</bdi> : t("meetings-none")}
          {address && button(removing, "txt")}
        </p>
        <p class="line soft">{t("meetings-text")}</p>
      </Section>
      {dialog}
    </div>
  );
}
