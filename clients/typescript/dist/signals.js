import {
  signalsOf
} from "./chunks/CHVLNHFH.js";
export {
  signalsOf
};
