import type { Profile } from "../api.js";
import type * as Http from "../openapi.js";

// The server leaves fields out, and never sends null.
export const profileOf = ({ display_name: displayName, may_rename: mayRename, ...rest }: Http.Profile): Profile =>
  ({ displayName, ...rest, ...(mayRename && { mayRename }) }) as Profile;
