import {
  copyFiles,
  eventAt,
  messageAt,
  reactors
} from "./chunks/37W3OJRK.js";
export {
  copyFiles,
  eventAt,
  messageAt,
  reactors
};
