import {
  httpDirectory
} from "../chunks/ZKDJVTCM.js";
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
