import {
  filesOf
} from "./chunks/3TK5RWYK.js";
export {
  filesOf
};
