// The phone of phone.py, in Swift.

import Foundation
import Throng

func say(_ line: String) {
    FileHandle.standardOutput.write(Data((line + "\n").utf8))
}

var photo: Message?

@MainActor func show(_ timeline: Timeline) async {
    for await state in timeline {
        if Task.isCancelled { break }
        let texts = state.messages.filter { $0.kind == .text }
        photo = texts.last { !$0.files.isEmpty }
        say("timeline " + (texts.map(\.text) + state.unsent.map { "(\($0.text))" }).joined(separator: "|"))
    }
}

let arguments = CommandLine.arguments
let options = Options(url: arguments[1], folder: arguments[2], certificates: [arguments[4]])
let resumed = try await resume(options: options)
let client = if let resumed { resumed } else { try await signUp(options: options, name: arguments[3], password: "correct horse battery") }
Task {
    for await status in client.statuses() {
        if case .online(let transport) = status { say("status \(transport)") } else { say(status == .paused ? "status paused" : "status offline") }
    }
}
Task {
    for await state in try await client.chats() {
        say("chats " + state.rows.map { "\($0.title):\($0.unread):\($0.preview)" }.joined(separator: "|"))
    }
}
var chat: Chat!
var timeline: Timeline!
var screen: Task<Void, Never>?
while let line = await Task.detached(operation: { readLine() }).value {
    let words = line.split(separator: " ", maxSplits: 1).map(String.init)
    let rest = words.last!
    var result = ""
    do {
        switch words[0] {
        case "plain", "encrypted":
            result = try await client.openDirect(user: client.findUser(name: rest)!.id, encrypted: words[0] == "encrypted").id()
        case "show":
            chat = try client.chat(id: rest)
            timeline = try await chat.timeline()
            screen?.cancel()
            screen = Task { await show(timeline) }
        case "send": _ = try await chat.send(text: rest)
        case "photo": _ = try await chat.sendDraft(draft: Draft(text: "photo", files: [Attachment(path: rest, asFile: chat.isEncrypted())]))
        case "download": try await chat.download(seq: photo!.seq, file: photo!.files[0].id, path: rest)
        case "read": try await timeline.markRead()
        case "keys": _ = try await client.setUpEncryption()
        case "network": try await client.networkChanged()
        case "background": try await client.goToBackground()
        case "foreground": try await client.returnToForeground()
        default: break
        }
    } catch ThrongError.Invalid(let detail) {
        result = "invalid: \(detail)"
    }
    say("done \(result)")
}
