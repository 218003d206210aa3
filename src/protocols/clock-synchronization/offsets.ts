/** The key figure: how far each clock is from true time, and how far its phone believes it could be. */
import {
  currentMetric,
  durationValue,
  figureMetric,
  MILLISECOND,
  numberOf,
  offsetOf,
  readMonotonic,
  ruleOn,
  SECOND,
  valueColor,
  type Intervals,
  type NodeState,
  type World,
} from "#sdk";
import { correctionAt, errorBound, NO_CORRECTION, SUBTRACT_ROUND_TRIP } from "./clock.ts";
import { phones } from "./selectors.ts";
import { describeOffset } from "./text.ts";

/** The figure has only a few scales, in µs from true time to each tick, so that it rarely changes during a run. */
const SCALES = [100 * MILLISECOND, SECOND, 2 * SECOND, 10 * SECOND, 60 * SECOND];

/** Returns how far a phone's corrected clock is ahead of true time (`at`), and the error bound that it claims. */
function readClock(node: NodeState, { time, settings }: World) {
  const { correction = NO_CORRECTION } = phones.contextOrDisk(node);
  const monotonic = readMonotonic(node.clock, time);
  const applied = correctionAt(correction, monotonic);
  const at = offsetOf(node.clock, time) + applied;
  const phone = phones.getContext(node);
  if (!phone?.sample || !ruleOn(settings, SUBTRACT_ROUND_TRIP)) return { at, margin: 0 };
  const margin = errorBound(phone, monotonic) + Math.abs(correction.to - applied);
  return { at, margin, wrong: Math.abs(at) > margin + MILLISECOND };
}

function draw(world: World): Intervals {
  const nodes = phones.all(world);
  const rows = nodes.map((node) => {
    const [label, reading] = [node.spec.id, readClock(node, world)];
    const text = Math.abs(reading.at) < MILLISECOND / 2 ? "" : describeOffset(reading.at);
    return { ...reading, label, text, epoch: valueColor(label.slice(1)) };
  });
  const reach = Math.max(
    10 * SECOND * numberOf(world.settings.parameters["drift"]),
    ...nodes.map(({ clock }) => Math.abs(offsetOf(clock, world.time))),
    ...rows.map(({ at, margin }) => Math.max(Math.abs(at), margin)),
  );
  const scale = SCALES.find((size) => reach <= 1.25 * size) ?? SCALES.at(-1)!;
  return {
    type: "intervals",
    title: "How wrong is each clock?",
    from: -1.3 * scale,
    to: 1.3 * scale,
    rows,
    ticks: [-scale, scale].map((at) => ({ at, text: describeOffset(at) })),
    lines: [{ at: 0, text: "true time" }],
  };
}

function skewOf(world: World): number {
  const errors = phones.all(world).map((node) => readClock(node, world).at);
  return Math.max(...errors) - Math.min(...errors);
}

const readSkew = (world: World) => [durationValue("skew", "Skew between phones", skewOf(world))];

export const offsets = currentMetric("offsets", readSkew, draw);

/** The same figure, with the gap between the clocks as its title. */
export const clockGap = figureMetric("clock-gap", (world): Intervals => ({
  ...draw(world),
  title: `The clocks are ${Math.round(skewOf(world) / MILLISECOND)} ms apart`,
}));
