import {
  groupPhoto,
  isDeletion,
  wasDeleted
} from "./chunks/7EZWZB2J.js";
export {
  groupPhoto,
  isDeletion,
  wasDeleted
};
