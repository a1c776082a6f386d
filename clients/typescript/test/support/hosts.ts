/** HTTP servers in memory, under names that end in `.test`. Requests to such names never reach the network. */

/** Other names are unreachable. */
export const hosts = new Map<string, (request: Request) => Promise<Response> | Response>();

/** Replaces the global `fetch`. */
export function serveHosts(): void {
  const network = globalThis.fetch;
  globalThis.fetch = async (input, options) => {
    const { hostname } = new URL(input instanceof Request ? input.url : input);
    if (!hostname.endsWith(".test")) return network(input, options);
    const host = hosts.get(hostname);
    if (!host) throw new TypeError("fetch failed");
    return host(new Request(input, options));
  };
}
