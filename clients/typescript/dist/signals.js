import {
  signalsOf
} from "./chunks/OO2Z26QH.js";
export {
  signalsOf
};
