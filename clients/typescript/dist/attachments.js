import {
  filesOf
} from "./chunks/I3TT4MGO.js";
export {
  filesOf
};
