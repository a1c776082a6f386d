/** A real OpenID provider: oidc-provider, with a page of ours on which people only say who they are. */

import { generateKeyPairSync, type KeyObject, randomUUID, sign } from "node:crypto";
import { once } from "node:events";
import { createServer, type IncomingMessage, type ServerResponse } from "node:http";
import type { AddressInfo } from "node:net";
// @ts-expect-error: it has no types
import Provider from "oidc-provider";

/** With characters that must be encoded in the header. */
export const CLIENT_SECRET = "a secret: 100 % = + &";

export class OpenIdProvider {
  issuer = "";
  isDown = false;
  #provider: Provider;
  #key: { id: string; secret: KeyObject } | undefined;
  readonly #server = createServer((request, response) => void this.#serve(request, response));

  constructor(private readonly app: string) {}

  async listen(): Promise<void> {
    await once(this.#server.listen(0, "127.0.0.1"), "listening");
    this.issuer = `http://127.0.0.1:${(this.#server.address() as AddressInfo).port}`;
    this.replaceKeys();
  }

  /** The old key is withdrawn at once. */
  replaceKeys(): void {
    this.#key = { id: randomUUID(), secret: generateKeyPairSync("rsa", { modulusLength: 2_048 }).privateKey };
    this.#provider = new Provider(this.issuer, {
      clients: [{ client_id: "chat", client_secret: CLIENT_SECRET, redirect_uris: [`${this.app}/`] }],
      jwks: { keys: [{ ...this.#key.secret.export({ format: "jwk" }), kid: this.#key.id }] },
      claims: { profile: ["name", "preferred_username"] },
      pkce: { required: () => true },
      features: { devInteractions: { enabled: false } },
      ttl: { AccessToken: 600, Grant: 600, IdToken: 600, Interaction: 600, Session: 600 },
      findAccount: (_: unknown, sub: string) => ({
        accountId: sub,
        claims: () => ({ sub, name: `Dr ${sub}`, preferred_username: `${sub}@example.org` }),
      }),
    });
  }

  /** A token that a backend of this issuer would give to its user. */
  token(ageS = 0): string {
    const iat = Date.now() / 1_000 - ageS;
    const claims = { iss: this.issuer, aud: "backend", sub: "ann", dev: "phone", iat, exp: iat + 3_600 };
    const signed = [{ alg: "RS256", kid: this.#key!.id }, claims]
      .map((part) => Buffer.from(JSON.stringify(part)).toString("base64url"))
      .join(".");
    return `${signed}.${sign("sha256", Buffer.from(signed), this.#key!.secret).toString("base64url")}`;
  }

  close(): void {
    this.#server.close().closeAllConnections();
  }

  async #serve(request: IncomingMessage, response: ServerResponse): Promise<unknown> {
    const { pathname, searchParams } = new URL(request.url!, this.issuer);
    if (this.isDown) return request.socket.destroy();
    if (!pathname.startsWith("/interaction/")) return this.#provider.callback()(request, response);
    const accountId = searchParams.get("who");
    if (!accountId)
      return response.setHeader("content-type", "text/html").end('<form><input name="who" aria-label="Who"></form>');
    const grant = new this.#provider.Grant({ accountId, clientId: "chat" });
    grant.addOIDCScope("openid profile");
    return this.#provider.interactionFinished(request, response, {
      login: { accountId },
      consent: { grantId: await grant.save() },
    });
  }
}
