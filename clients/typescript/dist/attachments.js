import {
  filesOf
} from "./chunks/HOMRWGXS.js";
export {
  filesOf
};
