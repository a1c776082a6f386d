// The streams as Kotlin expects them.

package throng

import kotlinx.coroutines.flow.Flow
import kotlinx.coroutines.flow.flow

/** The state of the connection, now and after each change. */
fun Client.statusFlow(): Flow<Status> = flow { statuses().use { while (true) emit(it.next() ?: break) } }

/** The list of chats, now and after each change. The caller closes the list, which it also needs for `loadMore`. */
fun ChatList.states(): Flow<ChatListState> = flow { while (true) emit(next() ?: break) }

/** The chat, now and after each change. The caller closes the timeline, which it also needs for `loadOlder`. */
fun Timeline.states(): Flow<TimelineState> = flow { while (true) emit(next() ?: break) }
