/** `build.mjs` makes this module with `emoji-table.mjs`. */
declare module "emoji-table" {
  const table: string;
  export default table;
}
