/** A request for a login that has to be repeated with a second factor. */
export interface Challenge {
  readonly path: string;
  readonly body: object;
  /** The username, which the authenticator app shows. */
  readonly name: string;
  /** Whether the account has no second factor yet. */
  readonly needsSetup: boolean;
}

/** Returns undefined if the request has failed for another reason. */
export function challengeOf(error: unknown, path: string, body: object, name: string): Challenge | undefined {
  const { code } = (error ?? {}) as { code?: unknown };
  const needsSetup = code === "otp_setup_required";
  return needsSetup || code === "otp_required" ? { path, body, name, needsSetup } : undefined;
}
