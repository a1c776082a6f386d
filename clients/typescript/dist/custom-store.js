import {
  createStore
} from "./chunks/WHQYYNPI.js";
export {
  createStore
};
