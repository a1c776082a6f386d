import { go } from "../base/route.ts";
import { useMe } from "./requests.ts";

/** The entry in the menu of the account that leads admins and moderators to their page. */
export function AdminItem() {
  return useMe()?.role ? (
    <button type="button" onClick={() => go("#/admin")}>
      Administration
    </button>
  ) : null;
}
