import {
  createStore
} from "./chunks/VW6K5QZE.js";
export {
  createStore
};
