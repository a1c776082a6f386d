/** The STUN and TURN servers, from `GET /v1/ice`. */

import type { ConnectOptions } from "../api.js";
import { steadyNow } from "../base/clock.js";
import { call } from "../directory/requests.js";
import type { IceConfiguration } from "../openapi.js";

/**
 * Returns a function that gets the configuration. It renews credentials after half their life, and waits only if they
 * have expired.
 */
export function iceOf(server: Pick<ConnectOptions, "token" | "url">): () => Promise<RTCConfiguration> {
  let last: RTCConfiguration | undefined;
  let loading: Promise<RTCConfiguration> | undefined;
  let [renewAt, expiresAt] = [0, 0];
  const load = async () => {
    try {
      const { ice_servers, relay_only, expires_in } = await call<IceConfiguration>(server, "GET", "/v1/ice");
      [renewAt, expiresAt] = [steadyNow() + expires_in * 500, steadyNow() + expires_in * 1000];
      return (last = { iceServers: ice_servers as RTCIceServer[], iceTransportPolicy: relay_only ? "relay" : "all" });
    } catch (error) {
      // Without an answer, the policy is unknown, and a direct path might reveal an address.
      if (last) return last;
      throw error;
    } finally {
      loading = undefined;
    }
  };
  return async () => {
    if (steadyNow() >= renewAt) loading ??= load();
    return last && steadyNow() < expiresAt ? last : loading!;
  };
}
