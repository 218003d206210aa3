/** Everything that a drawing may use, besides `Thumb`. docs/illustrations.md explains how. */
export { along, Arrow, type Point } from "./Arrow.tsx";
export { At } from "./At.tsx";
export { Head, Machine, Person, Speech, type Mood } from "./Characters.tsx";
export { Clickable, LabNode } from "./Clickable.tsx";
export {
  color,
  EDGE,
  FAINT,
  hueOf,
  SCENERY,
  shade,
  SHADOW,
  SURFACE,
  tint,
  WHITE,
  type Hue,
} from "./colors.ts";
export { Deadline } from "./Deadline.tsx";
export { useEnvironment, type Drawing, type PictureProps, type Traveler } from "./drawing.ts";
export { ExampleTag } from "./ExampleTag.tsx";
export { Explained } from "./Explained.tsx";
export { Handle } from "./Handle.tsx";
export { Link } from "./Link.tsx";
export { Partition, zigzag } from "./Partition.tsx";
export { Crown, Emblem, Envelope, Mark, Panel, Timer } from "./Props.tsx";
export { Scenery } from "./Scenery.tsx";
export { shareLeft } from "./share-left.ts";
export { pushApart, spread } from "./spread.ts";
export { Bubble, Chip, Text } from "./Text.tsx";
export { Token } from "./Token.tsx";
