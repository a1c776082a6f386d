import {
  createStore
} from "./chunks/2LSOJDDH.js";
export {
  createStore
};
