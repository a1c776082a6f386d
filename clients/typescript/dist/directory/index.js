import {
  httpDirectory
} from "../chunks/Q2KKPAV3.js";
import {
  groupPhoto,
  isDeletion,
  wasDeleted
} from "../chunks/7EZWZB2J.js";

// src/directory/index.ts
var directory = httpDirectory;
export {
  directory,
  groupPhoto,
  isDeletion,
  wasDeleted
};
