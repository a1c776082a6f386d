import {
  signalsOf
} from "./chunks/E7EPCTFP.js";
export {
  signalsOf
};
