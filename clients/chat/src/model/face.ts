/** Everyone has a hue and a shape, which follow from the id and are the same on all screens. */

export const SHAPES = ["a", "b", "c", "d"] as const;
export type Shape = (typeof SHAPES)[number];

export interface Face {
  /** Hue in degrees. */
  readonly hue: number;
  readonly shape: Shape;
}

/** Hues that are easy to tell apart. None is yellow, which is reserved for what needs attention. */
const HUES = [10, 30, 55, 135, 155, 180, 210, 240, 265, 290, 315, 345];

export function face(id: string): Face {
  return { hue: hue(id), shape: shape(id, 5) };
}

/** A group has one hue and four shapes. */
export function crowd(id: string): { readonly hue: number; readonly shapes: readonly Shape[] } {
  return { hue: hue(id), shapes: [5, 6, 7, 8].map((digit) => shape(id, digit)) };
}

function hue(id: string): number {
  return HUES[Number.parseInt(id.slice(1, 5), 16) % HUES.length] ?? 0;
}

function shape(id: string, digit: number): Shape {
  return SHAPES[Number.parseInt(id.charAt(digit), 16) % SHAPES.length] ?? "a";
}
