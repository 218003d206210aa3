/** How long each shop holds its lock during a partition, and what Alice gets in the end. */
import type { Interval, Waiting } from "../../../protocols/two-phase-commit/waiting.ts";
import {
  At,
  Bubble,
  Chip,
  color,
  EDGE,
  FAINT,
  Person,
  SCENERY,
  Scenery,
  SURFACE,
  Text,
  tint,
  useEnvironment,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Good, hueOfWord } from "./parts/Goods.tsx";
import { CLIENT } from "./parts/People.tsx";
import { streetDrawing } from "./parts/street-drawing.tsx";

type Props = PictureProps<Waiting>;

/** The timeline covers these times, in µs. */
const [START, END] = [1_100_000, 3_700_000];
const WIDE = { left: 116, right: 464, status: 520, rows: [34, 80, 122], bar: 26, size: 15 };
const NARROW = { left: 42, right: 262, status: 311, rows: [62, 97, 129], bar: 22, size: 13 };

function scalesOf({ width, time }: Props) {
  const isWide = width > 500;
  const layout = isWide ? WIDE : NARROW;
  const xOf = (at: number) =>
    layout.left +
    (layout.right - layout.left) * Math.min(1, Math.max(0, at - START) / (END - START));
  const endsOf = ({ from, to }: Interval) => [xOf(from), xOf(to ?? time)] as const;
  return { ...layout, isWide, endsOf };
}

/** Shades the time for which the partition separates shops from the coordinator. */
function Outage(props: Props) {
  const { rows, endsOf, bar } = scalesOf(props);
  const { shops, cutOff } = props.facts;
  const cuts = shops.flatMap(({ id }, i) => (cutOff[id] ? { ...cutOff[id], y: rows[i]! } : []));
  const [first, last] = [cuts[0], cuts.at(-1)];
  if (!first || !last) return null;
  const [from, to] = endsOf(first);
  const [top, bottom] = [first.y - bar / 2 - 6, last.y + bar / 2 + 24];
  return (
    <>
      <rect
        x={from}
        y={top}
        width={Math.max(0, to - from)}
        height={bottom - top}
        rx={6}
        strokeWidth={1.5}
        strokeDasharray="5 4"
        style={{ fill: tint("bad", 0.14), stroke: color("bad") }}
      />
      {to - from > 70 && <Text x={(from + to) / 2} y={bottom - 11} text="partition" hue="bad" />}
      {first.to !== null && (
        <Text x={to + 6} y={bottom - 11} anchor="start" text="healed" hue="good" />
      )}
    </>
  );
}

function LockBar({ lock, ...props }: Props & { readonly lock: Interval }) {
  const { endsOf, bar, size, isWide } = scalesOf(props);
  const [from, to] = endsOf(lock);
  const seconds = `${(((lock.to ?? props.time) - lock.from) / 1_000_000).toFixed(1)} s`;
  const width = Math.max(0, to - from);
  return (
    <>
      <rect
        x={from}
        y={-bar / 2}
        width={width}
        height={bar}
        rx={5}
        strokeWidth={1.5}
        style={{ fill: SCENERY.sun, stroke: EDGE }}
      />
      {width > 44 ? (
        <Text
          x={from + width / 2}
          text={width > (isWide ? 104 : 92) ? `locked ${seconds}` : seconds}
          size={size}
        />
      ) : (
        lock.to !== null && <Chip x={to + 5} anchor="start" text={seconds} size={13} />
      )}
    </>
  );
}

function Alice({ facts: { shops, log }, width, height }: Props) {
  const isWide = width > 500;
  const isRuined = shops.some(({ isMissing }) => isMissing);
  const isComplete = shops.every(({ state }) => state === "committed");
  const isLate = log.includes("commit") && shops.some(({ state }) => state === "in doubt");
  const [words, hue, mood] = isRuined
    ? (["No cake,\nno band?!", "bad", "sad"] as const)
    : isComplete
      ? (["Worth\nthe wait!", "good", "happy"] as const)
      : ([isLate ? "Any minute\nnow…" : null, "warning", "neutral"] as const);
  const place = isWide ? { y: -44 } : ({ x: 22, side: "right" } as const);
  return (
    <At x={isWide ? width - 72 : 22} y={isWide ? height - 50 : 22}>
      <Person id={CLIENT} size={isWide ? 84 : 40} mood={mood} />
      {words && (
        <Bubble
          {...place}
          text={isWide ? words : words.replace("\n", " ")}
          hue={hue}
          size={isWide ? 17 : 14}
        />
      )}
    </At>
  );
}

function Picture(props: Props) {
  const { isForChild } = useEnvironment();
  if (isForChild) return <streetDrawing.Picture {...props} />;
  const { facts, width, height } = props;
  const { left, right, status, rows, size, isWide } = scalesOf(props);
  return (
    <>
      <Scenery width={width} height={height} fill={SCENERY.sky} />
      <rect
        x={2}
        y={isWide ? 4 : 43}
        width={isWide ? 574 : width - 4}
        height={height - (isWide ? 8 : 45)}
        rx={10}
        style={{ fill: SURFACE }}
      />
      <Outage {...props} />
      {facts.shops.map(({ id, state, isMissing }, i) => {
        const lock = facts.locked[id];
        return (
          <At key={id} y={rows[i]!}>
            <Good index={i} x={isWide ? 30 : 22} size={isWide ? 38 : 28} />
            {isWide && <Text x={56} anchor="start" text={id} size={size} />}
            <path d={`M${left} 0 H${right}`} strokeWidth={2} style={{ stroke: FAINT }} />
            {lock && <LockBar {...props} lock={lock} />}
            {state !== "free" && (
              <Chip
                x={status}
                text={state}
                width={isWide ? 98 : 86}
                hue={isMissing ? "bad" : hueOfWord(state)}
                look="solid"
                size={size}
              />
            )}
          </At>
        );
      })}
      <Alice {...props} />
    </>
  );
}

export default {
  sizes: [
    [720, 170],
    [360, 170],
  ],
  describe: (props) => streetDrawing.describe(props),
  Picture,
} satisfies Drawing<Waiting>;
