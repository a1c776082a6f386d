import {
  timelineWindow,
  withChanges
} from "./chunks/SASR3EQG.js";
export {
  timelineWindow,
  withChanges
};
