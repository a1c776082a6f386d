/** Thrown by a token callback to stop connecting, because the user has signed out. */
export class SignedOut extends Error {
  // The package's entry points are bundled separately, so the name identifies the class, not `instanceof`.
  override readonly name = "SignedOut";
}
