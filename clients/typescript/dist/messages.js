import {
  copyFiles,
  eventAt,
  messageAt,
  reactors
} from "./chunks/6V4CQZIM.js";
export {
  copyFiles,
  eventAt,
  messageAt,
  reactors
};
