import {
  copyFiles,
  eventAt,
  messageAt,
  reactors
} from "./chunks/REW6H2EV.js";
export {
  copyFiles,
  eventAt,
  messageAt,
  reactors
};
