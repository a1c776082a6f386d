import {
  signalsOf
} from "./chunks/SBKPESNC.js";
export {
  signalsOf
};
