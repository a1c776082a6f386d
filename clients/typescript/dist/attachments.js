import {
  filesOf
} from "./chunks/XWQ5TU6W.js";
export {
  filesOf
};
