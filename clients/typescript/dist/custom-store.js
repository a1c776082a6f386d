import {
  createStore
} from "./chunks/E6REG3AE.js";
export {
  createStore
};
