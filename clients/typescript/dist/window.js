import {
  timelineWindow,
  withChanges
} from "./chunks/L55367S5.js";
export {
  timelineWindow,
  withChanges
};
