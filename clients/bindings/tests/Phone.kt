// The phone of phone.py, in Kotlin.

import kotlinx.coroutines.*
import throng.*

var photo: Message? = null

suspend fun show(timeline: Timeline) = timeline.states().collect { state ->
    val texts = state.messages.filter { it.kind == MessageKind.TEXT }
    photo = texts.lastOrNull { it.files.isNotEmpty() }
    println("timeline " + (texts.map { it.text } + state.unsent.map { "(${it.text})" }).joinToString("|"))
}

fun main(args: Array<String>) = runBlocking {
    val options = Options(url = args[0], folder = args[1], certificates = listOf(args[3]))
    val client = resume(options) ?: signUp(options, args[2], "correct horse battery")
    launch {
        client.statusFlow().collect {
            println("status " + if (it is Status.Online) it.transport else if (it is Status.Paused) "paused" else "offline")
        }
    }
    launch {
        client.chats().states().collect { state ->
            println("chats " + state.rows.joinToString("|") { "${it.title}:${it.unread}:${it.preview}" })
        }
    }
    lateinit var chat: Chat
    lateinit var timeline: Timeline
    var screen: Job? = null
    while (true) {
        val line = withContext(Dispatchers.IO) { readlnOrNull() } ?: break
        val rest = line.substringAfter(" ")
        var result = ""
        try {
            when (val command = line.substringBefore(" ")) {
                "plain", "encrypted" -> result = client.openDirect(client.findUser(rest)!!.id, command == "encrypted").id()
                "show" -> {
                    chat = client.chat(rest)
                    timeline = chat.timeline()
                    screen?.cancel()
                    screen = launch { show(timeline) }
                }
                "send" -> chat.send(rest)
                "photo" -> chat.sendDraft(Draft(text = "photo", files = listOf(Attachment(rest, asFile = chat.isEncrypted()))))
                "download" -> chat.download(photo!!.seq, photo!!.files[0].id, rest)
                "read" -> timeline.markRead()
                "keys" -> client.setUpEncryption()
                "network" -> client.networkChanged()
                "background" -> client.goToBackground()
                "foreground" -> client.returnToForeground()
            }
        } catch (error: ThrongException.Invalid) {
            result = "invalid: ${error.detail}"
        }
        println("done $result")
    }
    coroutineContext.cancelChildren()
}
