import {
  timelineWindow,
  withChanges
} from "./chunks/RUDOTXE6.js";
export {
  timelineWindow,
  withChanges
};
