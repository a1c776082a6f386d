import {
  signalsOf
} from "./chunks/S7RVS5J2.js";
export {
  signalsOf
};
