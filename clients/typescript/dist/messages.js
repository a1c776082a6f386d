import {
  copyFiles,
  eventAt,
  messageAt,
  reactors
} from "./chunks/OKK42H7E.js";
export {
  copyFiles,
  eventAt,
  messageAt,
  reactors
};
