import {
  copyFiles,
  eventAt,
  messageAt,
  reactors
} from "./chunks/6ZCPUOGO.js";
export {
  copyFiles,
  eventAt,
  messageAt,
  reactors
};
