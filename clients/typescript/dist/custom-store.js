import {
  createStore
} from "./chunks/RSKCQYVC.js";
export {
  createStore
};
