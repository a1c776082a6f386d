/** The message input. Each chat keeps its own draft with its quote, and an edit in progress. They survive a reload. */

import { type Attachment, type ChannelEvent, type ChannelId, filesOf, type SendOutcome } from "@throng/client";
import type { ComponentChildren, Ref } from "preact";
import { useImperativeHandle, useLayoutEffect, useRef } from "preact/hooks";
import { t } from "../language/texts.ts";
import { labelOf } from "../model/files.ts";
import { keyOf } from "../model/keys.ts";
import { type Mentionable, mentioned } from "../model/mentions.ts";
import type { Edit } from "../session/drafts.ts";
import { complain, complaint } from "../ui/complaint.tsx";
import { EmojiButton } from "../ui/emoji.tsx";
import { isFreeEscape, useMedia, useSession, useView } from "../ui/hooks.ts";
import { later } from "../ui/later.tsx";
import { Kept } from "./kept.tsx";
import { Topic } from "./topic.tsx";
import { whyUnreached } from "./unreached.ts";
import { useCompletion } from "./use-completion.tsx";
import { useFiles } from "./use-files.tsx";

const RefusedEdits = later("RefusedEdits");

/** Two presses within this time are one gesture. Systems allow 500 ms for a double click, unless people ask for more. */
const GESTURE_MS = 800;

export interface ComposerHandle {
  focus(): void;
  /** Appends text on a new line, and files to the tray, so that the user can edit a message that was not sent. */
  insert(text: string, attached: readonly Attachment[]): void;
  reply(message: Pick<ChannelEvent, "seq" | "sender">): void;
  edit(message: ChannelEvent): void;
  /** Whether the field has a changed edit. If so, it asks the user to finish that. */
  holdsEdit(): boolean;
}

interface ComposerProps {
  readonly channel: ChannelId;
  readonly title: string;
  /** Whom a message can mention. */
  readonly people: readonly Mentionable[];
  /** Why the user cannot write here; empty if that is not so. */
  readonly silence: string;
  /** Takes the place of that sentence. */
  readonly bar?: ComponentChildren;
  /** In a thread: whether files and voice notes go to the chat too. */
  readonly alsoInChat?: boolean;
  readonly onSend: (text: string, replyTo: Pick<ChannelEvent, "seq" | "sender"> | undefined) => Promise<SendOutcome>;
  /** Called instead of `onSend` for a message with files, which is sent when they are uploaded. */
  readonly onSendFiles?: () => void;
  /** Resolves to whether the message has the new text. */
  readonly onEdit: (edit: Edit) => Promise<boolean>;
  /** The reader wants to change the last message. */
  readonly onEditLast: () => void;
  readonly onTyping: (isTyping: boolean) => void;
  readonly handle: Ref<ComposerHandle>;
  /** Shown above the field, on top of the messages. */
  readonly children: ComponentChildren;
}

export function Composer(props: ComposerProps) {
  const { channel, title, people, silence, onSend, onEdit, onEditLast, onTyping, handle, children } = props;
  const session = useSession();
  const { connection, drafts, edits, quotes, refusedEdits } = session;
  const isOffline = useView(connection).type === "offline";
  const isTouch = useMedia("(pointer: coarse)");
  const field = useRef<HTMLTextAreaElement>(null);
  useView(edits);
  const edited = edits.at(channel);
  const isEditing = !!edited;
  const [seq, sender] = useView(quotes).get(channel)?.split(" ") ?? [];
  const quoted = seq ? { seq: Number(seq), sender: sender || undefined } : undefined;
  const about = edited ?? quoted?.seq;
  const completion = useCompletion(field, channel, people);
  /** When a press last brought the draft back, under the same button and the same Enter. */
  const returnedAt = useRef(0);
  const noteReturn = () => void (returnedAt.current = Date.now());
  /** Typing, adding a file or opening another chat shows that the next press is a new gesture. */
  const endGesture = () => void (returnedAt.current = 0);

  const show = (text: string) => {
    if (!field.current) return;
    field.current.value = text;
    grow(field.current);
    completion.close();
  };
  const write = (text: string) => {
    drafts.put(channel, text);
    show(text);
  };
  /** Ends a reply or an edit. The draft from before an edit returns. */
  const leave = () => {
    (isEditing ? edits : quotes).put(channel, "");
    field.current?.focus();
  };
  const files = useFiles({
    place: channel,
    isOn: !isEditing,
    options: { replyTo: quoted?.seq, alsoInChat: props.alsoInChat },
    focus: () => field.current?.focus(),
    restore: (text) => write([text, field.current?.value].filter(Boolean).join("\n")),
    onAdd: endGesture,
    onRecorded: noteReturn,
    onSent: () => {
      quotes.put(channel, "");
      props.onSendFiles?.();
    },
  });
  /** An edit that has changed something is given up only on purpose. */
  const holdsEdit = () => {
    const isChanged = !!edited && edited.text !== edited.old;
    if (isChanged) complaint.set(t("save-cancel-edit-first"));
    field.current?.focus();
    return isChanged;
  };
  /** Returns whether the edit has begun. */
  const edit = (begun: Edit) => {
    if (holdsEdit()) return false;
    edits.keep(channel, begun);
    return true;
  };
  useImperativeHandle(handle, () => ({
    focus: () => field.current?.focus(),
    insert: (text, attached) => {
      if (isEditing) leave();
      if (attached.length) files.add(attached);
      write([drafts.of(channel).trimEnd(), text].filter(Boolean).join("\n"));
      field.current?.focus();
    },
    reply: (message) => {
      if (holdsEdit()) return;
      if (isEditing) leave();
      quotes.put(channel, `${message.seq} ${message.sender ?? ""}`);
    },
    edit: (message) => {
      const { seq, text } = message;
      edit({ seq, old: text, text, files: labelOf(filesOf(message)) });
    },
    holdsEdit,
  }));
  const typedText = () => edits.at(channel)?.text ?? drafts.of(channel);
  useLayoutEffect(() => {
    endGesture();
    show(typedText());
    // On a touch screen the keyboard would cover the messages.
    if (!isTouch) field.current?.focus();
    return () => {
      const left = edits.at(channel);
      if (left?.text === left?.old) edits.put(channel, "");
    };
  }, [channel]);
  // The next key would otherwise overwrite what another tab has typed, or what has come back after a refusal.
  useLayoutEffect(() => {
    const follow = () => {
      if (field.current?.value.trim() !== typedText().trim()) show(typedText());
    };
    follow();
    const ends = [drafts, edits].map((kept) => kept.subscribe(follow));
    return () => ends.forEach((end) => void end());
  }, [channel, silence]);

  const pick = (char: string) => {
    field.current?.focus();
    // Unlike setting `value`, this fires an input event and can be undone with Ctrl+Z.
    document.execCommand("insertText", false, char);
  };
  const submit = (event: Event) => {
    event.preventDefault();
    if (!edited && Math.abs(Date.now() - returnedAt.current) < GESTURE_MS) return;
    // The first of several lines keeps its indentation, as the others do.
    const typed = field.current?.value.trimEnd() ?? "";
    const text = typed.trim().includes("\n") ? typed.replace(/^\s*\n/, "") : typed.trim();
    field.current?.focus();
    const giveBack = () => drafts.put(channel, `${text}\n${drafts.of(channel)}`.trim());
    void whyUnreached(session, channel, text, people, edited?.old).then((why) => why && complaint.set(why));
    if (files.send(text, mentioned(text, people, quoted?.sender))) return write("");
    if (!text && !edited?.files) return; // files need no caption
    if (edited) {
      const keep = () => refusedEdits.set([...refusedEdits.snapshot, { ...edited, text, place: channel }]);
      if (text !== edited.old) void onEdit({ ...edited, text }).then((isStored) => isStored || keep());
      noteReturn();
    } else {
      write("");
      void onSend(text, quoted).then((result) => {
        // These have not reached the outbox, so no row shows them.
        if (result.outcome !== "rejected" || !/busy|offline/.test(result.error.code)) return;
        giveBack();
        complain(result.error, "send");
      });
    }
    leave();
  };
  const onInput = ({ currentTarget }: { currentTarget: HTMLTextAreaElement }) => {
    endGesture();
    grow(currentTarget);
    completion.look();
    if (edited) return edits.keep(channel, { ...edited, text: currentTarget.value });
    drafts.put(channel, currentTarget.value);
    onTyping(currentTarget.value !== "");
  };
  const onKeyDown = (event: KeyboardEvent) => {
    const key = keyOf(event);
    if (completion.onKey(key)) return event.preventDefault();
    // Touch keyboards have no Shift+Enter, so Enter starts a new line there.
    if (/^(Ctrl\+|Alt\+)?Enter/.test(key) && !isTouch) submit(event);
    else if (key === "ArrowUp" && !field.current?.value && !about) {
      event.preventDefault();
      onEditLast();
    }
  };
  const onEscape = (event: KeyboardEvent) => {
    if (!isFreeEscape(event) || !about) return;
    event.preventDefault();
    leave();
  };
  const cancel = () => {
    noteReturn();
    leave();
  };

  const hasRefused = useView(refusedEdits).length > 0;
  const refused = hasRefused && <RefusedEdits place={channel} onEdit={silence ? undefined : edit} />;
  const hint = isOffline ? t("write-now-send-youre") : t("write-to-title", { title });
  if (silence) {
    return (
      <div class="composer">
        {children}
        {props.bar || <p class="soft">{silence}</p>}
        {refused}
        <Kept place={channel} />
      </div>
    );
  }
  return (
    <form class="composer" onSubmit={submit} onKeyDown={onEscape} onPaste={files.onPaste}>
      {children}
      {refused}
      {completion.menu}
      <div class="field">
        {about && <Topic message={about} onClose={cancel} />}
        {files.tray}
        <EmojiButton onPick={pick} />
        <textarea
          ref={field}
          rows={1}
          aria-label={isEditing ? t("edit-your-message") : hint}
          placeholder={hint}
          data-area
          onKeyDown={onKeyDown}
          onInput={onInput}
          {...completion.attributes}
        />
        {files.buttons}
        <button class="go">{isEditing ? t("save") : isOffline ? t("send-later") : t("send")}</button>
      </div>
    </form>
  );
}

/** Fits the field to its text in browsers without `field-sizing: content`. */
function grow(field: HTMLTextAreaElement): void {
  if (CSS.supports("field-sizing", "content")) return;
  field.style.blockSize = "auto";
  field.style.blockSize = `${field.scrollHeight}px`;
}
