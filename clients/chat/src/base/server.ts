/** Where the server is: the folder of this page, since a proxy may serve the app below a path such as `/chat/`. */
export const SERVER = new URL(".", location.href).href;

/** The address of a path such as `/v1/photos/…`. */
export const addressOf = (path: string) => SERVER + path.slice(1);

/** A server on which not everyone can sign up says so in the page. */
export const maySignUp = (): boolean => !document.querySelector("meta[name=sign-up][content=closed]");
