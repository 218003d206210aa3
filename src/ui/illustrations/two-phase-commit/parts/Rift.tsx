/** The part of a partition that crosses the lawn, above the shops that it separates from the coordinator. */
import type { Street } from "../../../../protocols/two-phase-commit/street.ts";
import {
  Partition,
  useEnvironment,
  zigzag,
  type PictureProps,
  type Point,
} from "../../kit/index.ts";
import { DESK_HEIGHT, layoutOf } from "./layout.ts";
import { clipboardSideOf } from "./partition.ts";
import { useBorder } from "./Sides.tsx";

/** Returns where the rift starts and which side the clipboard is on, or null if there is no rift. */
export function useRift(props: PictureProps<Street>) {
  const { facts, width, height, deciding } = props;
  const { isCut } = useEnvironment();
  const border = useBorder(props);
  const { isFull, isNarrow } = layoutOf(width, height);
  const cuts = facts.shops.map(({ id }) => isCut("tm", id));
  const crack = cuts[0] === cuts.at(-1) ? null : border;
  // In a wide strip, the desk is next to the shops instead of above them.
  const isShown = isFull ? cuts.every(Boolean) || crack !== null : isNarrow && crack !== null;
  if (!isShown || deciding !== null) return null;
  const owner = facts.shops.findIndex(({ id }) => isFull && id === facts.tally?.owner);
  return { crack, isRightward: cuts.at(-1) === true, clipboard: clipboardSideOf(cuts, owner) };
}

export function Rift(props: PictureProps<Street>) {
  const rift = useRift(props);
  if (!rift) return null;
  const { crack, isRightward, clipboard } = rift;
  const { desk, deskWidth, top, columns, isFull, isNarrow } = layoutOf(props.width, props.height);
  const [tooth, step] = [isFull ? (isNarrow ? 8 : 10) : 3, props.width / 24];
  const level = (desk[1] + DESK_HEIGHT + top + tooth) / 2;
  const foot =
    crack === null ? 0 : (columns[crack - 1]! + columns[crack]!) / 2 - (isNarrow ? 2.5 : 8);
  // On a phone, a slanted start would run under a crown or a timer.
  const slant = crack === null || isNarrow ? 0 : isRightward ? step : -step;
  // To leave a backup's clipboard on its owner's side, the rift turns upward next to the desk.
  const turn = desk[0] + deskWidth / 2 + (isNarrow ? 5 : 62);
  const end: Point = [clipboard === "far" ? turn : isRightward ? props.width : 0, level];
  const points = [
    ...(crack === null ? [] : [[foot, top]]),
    ...zigzag([foot + slant, level], end, step, [0, -tooth]),
    ...(clipboard === "far" ? zigzag(end, [turn, 0], step, [isNarrow ? -2 : -14, 0]) : []),
  ];
  return <Partition path={`M${points.join(" ")}`} look="crack" thickness={4} />;
}
