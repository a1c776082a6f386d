// src/files/format.ts
var FILES = 6;
var ID_BYTES = 16;
var FILES_MAX = 10;
var WAVEFORM_MAX = 64;

export {
  FILES,
  ID_BYTES,
  FILES_MAX,
  WAVEFORM_MAX
};
