//! `throng`: the library with the files of the chat app and the id of the commit. It is small, because every change of either
//! compiles it again.

/// mimalloc limits fragmentation when sessions connect and disconnect in bursts (docs/decisions/0010).
#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;

/// The build of the chat app. It is committed, so that cargo needs no Node.js.
static CHAT_APP: throng::StaticFiles = throng_embed::folder!("../clients/chat/dist");

fn main() {
    throng::main(CHAT_APP, throng_embed::commit!(".."))
}
