import { hrefOf } from "../route.ts";

/** For old links, and groups that the user has left. Appears late, because new chats are unknown for a moment. */
export function NotAvailable() {
  return (
    <main class="solo">
      <div class="calm late">
        <div>
          <h1>This chat is not available</h1>
          <p class="soft">You have left it, you were removed from it, or the link is wrong.</p>
          <p>
            <a class="btn" href={hrefOf.chats}>
              All chats
            </a>
          </p>
        </div>
      </div>
    </main>
  );
}
