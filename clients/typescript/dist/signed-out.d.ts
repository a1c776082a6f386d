/** Thrown by a token callback to stop connecting, because the user has signed out. */
export declare class SignedOut extends Error {
    readonly name = "SignedOut";
}
