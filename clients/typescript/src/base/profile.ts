import type { Profile } from "../api.js";
import type * as Http from "../openapi.js";

export const profileOf = ({ display_name: displayName, ...rest }: Http.Profile): Profile =>
  ({ displayName, ...rest }) as Profile; // the server leaves fields out, and never sends null
