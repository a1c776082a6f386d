import {
  createStore
} from "./chunks/RY25XSPO.js";
export {
  createStore
};
