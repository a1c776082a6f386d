/** The attribute `files` of a message: for each file its id, the length of its description, and the description. */

export const FILES = 6;
export const ID_BYTES = 16;
/** Entries in one message. A poster counts as one. */
export const FILES_MAX = 10;
export const WAVEFORM_MAX = 64;

/** The fields of a description, which has the same form as attributes. */
export const enum Field {
  Name = 1,
  Type,
  Size,
  Width,
  Height,
  Placeholder,
  Duration,
  Waveform,
  IsPoster,
  Key,
}
