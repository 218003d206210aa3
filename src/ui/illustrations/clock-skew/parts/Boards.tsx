/** The boards under the shops, which explain where timestamps come from. Each fills an area from its origin. */
import type { Street } from "../../../../protocols/hybrid-logical-clocks/street.ts";
import {
  Arrow,
  At,
  Chip,
  color,
  Emblem,
  Explained,
  FAINT,
  Handle,
  hueOf,
  Mark,
  spread,
  Text,
  tint,
  useEnvironment,
} from "../../kit/index.ts";
import { stacked } from "./Shop.tsx";
import { useStoryTime } from "./use-story-time.ts";

interface BoardProps {
  readonly facts: Street;
  readonly width: number;
  readonly height: number;
  readonly time: number;
}

/** The room that a number on the axis needs to each side. */
const NUMBER_REACH = 19;

/** Links each write's true time to its timestamp. Where arrows cross, the later write has the earlier timestamp. */
export function Stamps({ facts: { writes, shops }, width, height, time }: BoardProps) {
  const { dialFor, isForChild, isLab } = useEnvironment();
  const roundTimes = useStoryTime();
  const isNarrow = width < 500;
  const [left, right, size] = isNarrow ? [58, width - 12, 13] : [104, width - 24, 15];
  // A toy's handle needs room between the bottom axis and its labels.
  const drop = dialFor("set skew") ? 12 : 0;
  const [top, bottom] = [size + 13, height - size - 13 - drop];
  const times = writes.flatMap(({ at, seconds }) => [at / 1e6, seconds]);
  const from =
    times.length > 0
      ? Math.floor(Math.min(...times) - 0.2)
      : Math.max(0, Math.floor(time / 1e6 - 0.2));
  const span = Math.max(isLab ? 2 : 5, Math.ceil(Math.max(from, ...times) + 0.2) - from);
  const xOf = (seconds: number) => left + ((right - left) * (seconds - from)) / span;
  // Each digit of the time makes the labels wider.
  const gap = (7.3 + 0.8 * (String(Math.floor(Math.max(0, ...times))).length - 1)) * size;
  const longest = Math.max(0, ...writes.map(({ stamp }) => stamp.length));
  const place = (xs: number[], room: number) =>
    spread(xs, room, left + gap / 2 - 8, right - gap / 2 + 10);
  const ranked = writes.toSorted((a, b) => a.rank - b.rank);
  const above = place(
    writes.map(({ at }) => xOf(at / 1e6)),
    gap,
  );
  const below = place(
    ranked.map(({ seconds }) => xOf(seconds)),
    Math.min(gap, (0.55 * longest + 2.6) * size),
  );
  const notches = Array.from({ length: Math.min(span, 20) + 1 }, (_, i) => xOf(from + i));
  const labelOf = (write: (typeof writes)[number]) => below[ranked.indexOf(write)]!;
  const tipOf = (write: (typeof writes)[number]): [number, number] => [xOf(write.seconds), bottom];
  /** Returns whether a timestamp's label covers the number under this point of the bottom axis. */
  const isCovered = (x: number) =>
    writes.some((write) => {
      const letters = write.stamp.length + (writes.length > 1 && write.wins ? 5 : 0);
      return Math.abs(x - labelOf(write)) < 0.3 * letters * size + NUMBER_REACH + 4;
    });
  const isNumbered = !isNarrow && span <= 10 && bottom - top > 48;
  // A hybrid timestamp can be far from the true time even if its replica's wall clock is right.
  const skewed = shops[0]!.memory === null && !isLab ? writes : [];
  return (
    <>
      {skewed.map((write) => (
        <path
          key={`${write.at} ${write.value}`}
          d={`M${xOf(write.at / 1e6)} ${top} V${bottom} H${xOf(write.seconds)} Z`}
          style={{ fill: tint("orange", 0.25) }}
        />
      ))}
      {isNumbered &&
        notches.map(
          (x, i) =>
            !isCovered(x) && (
              <Text
                key={i}
                x={Math.min(x, width - NUMBER_REACH)}
                y={bottom + size + drop}
                text={roundTimes(`${from + i} s`)}
                size={13}
                hue="gray"
              />
            ),
        )}
      {[top, bottom].map((y, i) => (
        <g key={i}>
          <Text
            x={left - 10}
            y={isNarrow && i === 0 ? y - 7 : y}
            anchor="end"
            size={size}
            hue="gray"
            text={(isNarrow ? ["true\ntime", "stamp"] : ["true time", "timestamp"])[i]!}
          />
          <path
            d={`M${left} ${y} H${right} ${notches.map((x) => `M${x} ${y - 4} v8`).join(" ")}`}
            strokeWidth={2.5}
            style={{ stroke: FAINT }}
          />
        </g>
      ))}
      {writes.map((write, i) => {
        const { value, stamp, at } = write;
        const [hue, x] = [hueOf(value), xOf(at / 1e6)];
        const wins = writes.length > 1 && write.wins;
        return (
          <g key={`${at} ${value}`}>
            <Arrow from={[x, top]} to={tipOf(write)} hue={hue} width={3} />
            <Explained as="Write: its arrow leads from the true time to the timestamp that it got">
              <circle cx={x} cy={top} r={5} style={{ fill: color(hue) }} />
            </Explained>
            <Text
              x={above[i]!}
              y={top - size}
              text={
                isForChild
                  ? `${i > 0 ? "then " : ""}${value}`
                  : `${value} at ${(Math.floor(at / 1e3) / 1e3).toFixed(1)} s`
              }
              size={size}
              hue={hue}
            />
            <Chip
              x={labelOf(write)}
              y={bottom + size + drop}
              text={roundTimes(wins ? `${stamp} wins` : stamp)}
              size={size - (isNarrow ? 0 : 1)}
              hue={hue}
              look={wins ? "solid" : "soft"}
            />
          </g>
        );
      })}
      {writes[0] && shops[0]!.memory === null && (
        <Handle
          setting="set skew"
          at={(skew) => [xOf((writes[0]!.at + skew) / 1e6), bottom]}
          isBare
        />
      )}
    </>
  );
}

/** Shows the counter going up by one for each message in or out. A phone has room for only the latest five. */
export function Counter({ facts, width, height }: BoardProps) {
  const isNarrow = width < 500;
  const { isForChild } = useEnvironment();
  const slots = isNarrow ? 5 : 7;
  const ticks = facts.ticks.slice(-slots);
  const step = (width - 16) / slots;
  return (
    <>
      <Text
        x={width / 2}
        y={0.14 * height}
        text={`${facts.shops[1]!.id} adds 1 for each message in or out`}
        size={isNarrow ? 13 : 15}
        hue="gray"
      />
      {ticks.map(({ label, count, time }, i) => {
        // The counts that end up on price tags stand out from the ones in between.
        const price = /stamp|sends/.test(label)
          ? facts.writes.find(({ stamp }) => stamp === `${time} #${count}`)
          : undefined;
        const isLatest = i === ticks.length - 1;
        const hue = price ? hueOf(price.value) : isLatest ? "blue" : "gray";
        const isMarked = price !== undefined || isLatest;
        return (
          <At key={`${time} ${count}`} x={8 + (i + 0.5) * step} y={0.42 * height}>
            {i > 0 && <Arrow from={[-step, 0]} to={[0, 0]} gap={isNarrow ? 22 : 31} width={2} />}
            <Chip
              text={`#${count}`}
              size={isNarrow ? 14 : isMarked ? 22 : 16}
              hue={hue}
              look={isMarked ? "solid" : "soft"}
            />
            <Text
              y={0.37 * height}
              text={
                price && !isForChild
                  ? label.includes("stamp")
                    ? `stamp\non ${price.value}`
                    : `sends\n${price.value}`
                  : label
              }
              size={isNarrow ? 13 : 14}
              hue={hue}
            />
          </At>
        );
      })}
    </>
  );
}

const SOURCES = [
  ["Wall clock", "alarm-clock"],
  ["Memory", "brain"],
  ["Message", "envelope"],
] as const;

interface SourcesProps extends Omit<BoardProps, "facts" | "time"> {
  readonly times: NonNullable<Street["choice"]>["times"];
}

const stepOf = (width: number) => (width < 500 ? 82 : 140);

/** Shows the three times that a hybrid clock chooses from. */
function Sources({ times, width, height }: SourcesProps) {
  const roundTimes = useStoryTime();
  const isNarrow = width < 500;
  const size = isNarrow ? 13 : 15;
  return times.map(({ text, isLatest }, i) => (
    <At key={i} x={(i + 0.55) * stepOf(width)} y={height / 2}>
      {!isNarrow && <Emblem name={SOURCES[i]![1]} x={-46} y={-0.28 * height} size={26} />}
      <Text x={isNarrow ? 0 : 12} y={-0.28 * height} text={SOURCES[i]![0]} size={size} />
      <Chip
        y={2}
        text={roundTimes(text)}
        size={isNarrow ? 14 : 18}
        hue={isLatest ? "blue" : "gray"}
        look={isLatest ? "solid" : "open"}
      />
      {isLatest && (
        <At y={0.33 * height}>
          <Mark kind="check" x={-26} size={15} />
          <Text x={6} text="latest" size={size} hue="good" />
        </At>
      )}
    </At>
  ));
}

/** Shows the three times before one of them is chosen. */
export function Undecided({
  texts,
  width,
  height,
}: Omit<BoardProps, "facts" | "time"> & { readonly texts: readonly string[] }) {
  const times = texts.map((text) => ({ text, isLatest: false }));
  const y = height / 2;
  return (
    <>
      <Sources times={times} width={width} height={height} />
      <Arrow from={[3.05 * stepOf(width), y]} to={[0.85 * width - 20, y]} hue="blue" width={3} />
      <Mark kind="unknown" x={0.88 * width} y={y} size={0.42 * height} />
    </>
  );
}

/** Shows the three times, and the timestamp that results. */
export function Times(props: BoardProps) {
  const { facts, width, height } = props;
  const roundTimes = useStoryTime();
  if (!facts.choice) return <Stamps {...props} />;
  const { times, received, price } = facts.choice;
  const isNarrow = width < 500;
  const step = stepOf(width);
  const result = width - (isNarrow ? 50 : 80);
  return (
    <>
      <Sources times={times} width={width} height={height} />
      <Arrow
        from={[3.05 * step, height / 2]}
        to={[result - (isNarrow ? 42 : 64), height / 2]}
        hue="blue"
        width={3}
      />
      {!isNarrow && (
        <>
          <Text
            x={3.5 * step + 6}
            y={0.28 * height}
            text={received === 0 ? "counter restarts: #0" : `receiving: #${received}`}
            size={15}
          />
          <Text
            x={3.5 * step + 6}
            y={0.72 * height}
            text={`+1 for sending: #${received + 1}`}
            size={15}
          />
        </>
      )}
      <Chip
        x={result}
        y={height / 2}
        text={stacked(price.value, roundTimes(price.stamp))}
        size={isNarrow ? 14 : 22}
        width={isNarrow ? 76 : 116}
        hue={hueOf(price.value)}
        look="solid"
      />
    </>
  );
}
