import {
  timelineWindow,
  withChanges
} from "./chunks/MYMU3B2F.js";
export {
  timelineWindow,
  withChanges
};
