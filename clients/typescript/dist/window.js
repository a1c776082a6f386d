import {
  timelineWindow,
  withChanges
} from "./chunks/EJQBXMZH.js";
export {
  timelineWindow,
  withChanges
};
