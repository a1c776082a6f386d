/** The files that the app's page names. Each name has a hash of the content. */
export const assetsIn = (html: string): readonly string[] => html.match(/(?<=")assets\/[\w.-]+(?=")/g) ?? [];
