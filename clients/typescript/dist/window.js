import {
  timelineWindow,
  withChanges
} from "./chunks/RZEMNKN2.js";
export {
  timelineWindow,
  withChanges
};
