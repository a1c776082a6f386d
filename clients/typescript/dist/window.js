import {
  timelineWindow,
  withChanges
} from "./chunks/VWVGR4N5.js";
export {
  timelineWindow,
  withChanges
};
