/** The export and the erasure of the user's own account. */

import type { ComponentChildren } from "preact";
import { useState } from "preact/hooks";
import { addressOf } from "../base/server.ts";
import { useSession } from "../ui/hooks.ts";
import { Form, OwnPassword, type Values } from "./form.tsx";

/** `children`: further exports. */
export function OwnData({ children }: { children: ComponentChildren }) {
  const session = useSession();
  const [step, setStep] = useState<"export" | "erase">();
  const [archive, setArchive] = useState<{ path: string }>();
  const download = async (proof: Values) => {
    setArchive(await session.accounts.request<{ path: string }>("POST", "/v1/me/export", proof));
    setStep(undefined);
  };
  if (step === "export")
    return (
      <Form verb="Prepare the download" act={download}>
        <OwnPassword />
      </Form>
    );
  if (step === "erase") {
    return (
      <Form verb="Erase my account for good" act={(proof) => session.erase(proof)}>
        <p>
          Your messages and files are deleted for everyone, with your profile, contacts and bots.{" "}
          <b>This cannot be undone.</b>
        </p>
        <p class="soft">Groups show that a deleted account was there. Copies that others have made stay.</p>
        <label>
          Type “erase” to confirm
          <input required pattern="[Ee]rase ?" autocapitalize="none" />
        </label>
        <OwnPassword />
      </Form>
    );
  }
  return (
    <div class="fields">
      <p>Get your profile, and all messages and files that you have sent in plain chats, as a ZIP archive.</p>
      <button type="button" class="btn" onClick={() => setStep("export")}>
        Export my data
      </button>
      {archive && (
        <a class="go" download href={addressOf(archive.path)}>
          Download (once, within five minutes)
        </a>
      )}
      {children}
      <p>Leave this server, and delete what you have sent.</p>
      <button type="button" class="btn danger" onClick={() => setStep("erase")}>
        Erase my account
      </button>
    </div>
  );
}
