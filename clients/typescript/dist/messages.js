import {
  copyFiles,
  eventAt,
  messageAt,
  reactors
} from "./chunks/KM4GMC5M.js";
export {
  copyFiles,
  eventAt,
  messageAt,
  reactors
};
