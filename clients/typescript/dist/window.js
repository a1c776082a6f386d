import {
  timelineWindow,
  withChanges
} from "./chunks/ZN53EWIG.js";
export {
  timelineWindow,
  withChanges
};
