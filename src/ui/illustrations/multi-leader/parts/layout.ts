/** Distances from the west edge are mirrored in the east. `tracks` are the postcards’ offsets from the cable. */
export const WIDE = {
  coast: 222,
  site: [110, 128],
  scale: 1.55,
  person: [172, 378],
  tall: 84,
  ticket: [68, 388],
  props: 1.3,
  seaY: 350,
  size: 15,
  tracks: [-54, 54],
} as const;
export const NARROW = {
  coast: 128,
  site: [65, 78],
  scale: 1,
  person: [103, 280],
  tall: 52,
  ticket: [41, 286],
  props: 1,
  seaY: 266,
  size: 13,
  tracks: [-26, 52],
} as const;
