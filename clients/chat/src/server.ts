/** Where the server is: the folder of this page, since a proxy may serve the app below a path such as `/chat/`. */
export const SERVER = new URL(".", location.href).href;
