import {
  createStore
} from "./chunks/A7JPDHAF.js";
export {
  createStore
};
