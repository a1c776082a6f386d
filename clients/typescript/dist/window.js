import {
  timelineWindow,
  withChanges
} from "./chunks/GJKGNM4O.js";
export {
  timelineWindow,
  withChanges
};
