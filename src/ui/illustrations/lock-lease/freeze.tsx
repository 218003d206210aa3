/** The first client's lease and her pause on one timeline, next to the bus that shows the outcome. */
import type { Freeze } from "../../../protocols/lease-lock/depot.ts";
import {
  At,
  color,
  Handle,
  Head,
  Mark,
  SCENERY,
  Text,
  tint,
  useEnvironment,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Bus, Fence, Jar } from "./parts/Bus.tsx";
import { seconds } from "./parts/Props.tsx";

/** The time that the timeline covers, in simulated µs. */
const SPAN = 12_000_000;

/** Says what became of the first client's write, once it has arrived. */
function verdictOf({ firstWrite, granted, lease }: Freeze) {
  if (!firstWrite || granted === null) return null;
  if (!firstWrite.isAccepted)
    return { text: "Rejected, must retry", mark: "cross", hue: "blue" } as const;
  return firstWrite.time > granted + lease
    ? ({ text: "Late write gets in", mark: "alert", hue: "bad" } as const)
    : ({ text: "Her write is in time", mark: "check", hue: "good" } as const);
}

const CHILD_VERDICTS = {
  cross: "Too late! Try again.",
  alert: "Late, but it goes in",
  check: "Just in time",
};

function Picture({ facts, width, height, time }: PictureProps<Freeze>) {
  const { isForChild } = useEnvironment();
  const { lease, firstWrite, fence } = facts;
  const isWide = width > 500;
  const bus = isWide
    ? { x: 462, y: 8, width: 250, height: 174 }
    : { x: 216, y: 8, width: 142, height: 154 };
  const [left, right, size] = isWide ? [68, 374, 16] : [12, 152, 13];
  const [leaseY, pauseY] = [0.28 * height, 0.63 * height];
  const granted = facts.granted ?? time;
  const xAfter = (elapsed: number) => left + (right - left) * Math.min(1, elapsed / SPAN);
  const xOf = (at: number) => xAfter(Math.max(0, at - granted));
  const { id } = facts.riders[0]!;
  const pause = facts.pauses[id];
  const thaw = pause?.to ?? time;
  const verdict = verdictOf(facts);
  const words = { x: left, anchor: "start", size } as const;
  const bar = { height: 20, rx: 5, strokeWidth: 2 };
  const Storage = isForChild ? Jar : Bus;
  return (
    <>
      <rect width={width} height={height} rx={12} style={{ fill: SCENERY.wall }} />
      {isWide && (
        <Head
          id={id}
          x={35}
          y={leaseY - 10}
          size={44}
          mood={pause && !pause.to ? "asleep" : verdict?.mark === "alert" ? "sad" : "neutral"}
        />
      )}
      <Text {...words} y={leaseY - 25} text={`${id}’s lease: ${seconds(lease)}`} hue="orange" />
      <rect
        {...bar}
        x={left}
        y={leaseY - 10}
        width={xAfter(lease) - left}
        style={{ fill: tint("orange", 0.35), stroke: color("orange") }}
      />
      <path
        d={`M${xAfter(lease)} ${leaseY} V${pauseY + 16}`}
        strokeWidth={2}
        strokeDasharray="4 4"
        style={{ stroke: color("orange") }}
      />
      {pause && (
        <>
          <rect
            {...bar}
            x={xOf(pause.from)}
            y={pauseY - 10}
            width={xOf(thaw) - xOf(pause.from)}
            style={{ fill: SCENERY.water, stroke: color("cyan") }}
          />
          {xOf(thaw) - xOf(pause.from) > 3.6 * size && (
            <Text
              x={(xOf(pause.from) + xOf(thaw)) / 2}
              y={pauseY}
              text={isWide && pause.to ? `frozen ${seconds(thaw - pause.from)}` : "frozen"}
              size={size}
            />
          )}
        </>
      )}
      {verdict && (
        <>
          <Mark kind={verdict.mark} x={xOf(firstWrite!.time) + 6} y={pauseY} size={20} />
          <Text
            {...words}
            y={pauseY + 32}
            text={isForChild ? CHILD_VERDICTS[verdict.mark] : verdict.text}
            hue={verdict.hue}
          />
        </>
      )}
      <At x={bus.x} y={bus.y}>
        <Storage facts={facts} name="storage" {...bus} />
      </At>
      {fence !== null && (
        <At x={bus.x - (isWide ? 34 : 24)} y={bus.y + bus.height}>
          <Fence highest={fence} height={0.75 * bus.height} />
        </At>
      )}
      <Handle setting="set lease" at={(value) => [xAfter(value), leaseY]} />
    </>
  );
}

export default {
  sizes: [
    [720, 190],
    [360, 170],
  ],
  describe: ({ facts }) =>
    `The lease lasts ${seconds(facts.lease)}. ${verdictOf(facts)?.text ?? "The first write hasn’t arrived"}. The count is ${facts.sold}.`,
  Picture,
} satisfies Drawing<Freeze>;
