/** Thrown by a token callback to stop connecting, because the user has signed out. */
export class SignedOut extends Error {
  override readonly name = "SignedOut";
}
