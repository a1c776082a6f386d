import {
  createStore
} from "./chunks/QPBBM3RN.js";
export {
  createStore
};
