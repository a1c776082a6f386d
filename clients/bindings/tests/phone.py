"""A phone that the tests control: it runs one command for each line of its input, and prints its screens."""

import asyncio
import sys

import throng


def say(*words):
    print(*words, flush=True)


async def show_statuses(client):
    async for status in client.statuses():
        say("status", status.transport if status.is_online() else "paused" if status.is_paused() else "offline")


async def show_chats(client):
    async for state in await client.chats():
        say("chats", "|".join(f"{row.title}:{row.unread}:{row.preview}" for row in state.rows))


async def show_timeline(timeline):
    async for state in timeline:
        texts = [message for message in state.messages if message.kind == throng.MessageKind.TEXT]
        photos[:] = [message for message in texts if message.files]
        say("timeline", "|".join([message.text for message in texts] + [f"({unsent.text})" for unsent in state.unsent]))


photos = []


async def main(url, folder, name, certificate):
    options = throng.Options(url=url, folder=folder, certificates=[certificate])
    client = await throng.resume(options) or await throng.sign_up(options, name, "correct horse battery")
    screens = [asyncio.create_task(show(client)) for show in (show_statuses, show_chats)]
    while line := await asyncio.to_thread(sys.stdin.readline):
        result = ""
        try:
            match line.rstrip("\n").split(" ", 1):
                case ["plain" | "encrypted" as kind, name]:
                    result = (await client.open_direct((await client.find_user(name)).id, kind == "encrypted")).id()
                case ["show", id]:
                    chat = client.chat(id)
                    timeline = await chat.timeline()
                    [screen.cancel() for screen in screens[2:]]
                    screens.append(asyncio.create_task(show_timeline(timeline)))
                case ["send", text]:
                    await chat.send(text)
                case ["photo", path]:
                    await chat.send_draft(throng.Draft(text="photo", files=[throng.Attachment(path=path, as_file=chat.is_encrypted())]))
                case ["download", path]:
                    await chat.download(photos[-1].seq, photos[-1].files[0].id, path)
                case ["read"]:
                    await timeline.mark_read()
                case ["keys"]:
                    await client.set_up_encryption()
                case ["network"]:
                    await client.network_changed()
                case ["background"]:
                    await client.go_to_background()
                case ["foreground"]:
                    await client.return_to_foreground()
        except throng.ThrongError.Invalid as error:
            result = f"invalid: {error.detail}"
        say("done", result)


asyncio.run(main(*sys.argv[1:]))
