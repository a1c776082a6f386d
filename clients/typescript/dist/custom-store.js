import {
  createStore
} from "./chunks/AP6GULPY.js";
export {
  createStore
};
