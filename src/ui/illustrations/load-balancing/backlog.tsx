/** The store with a chart of the slow server's line, before and after the balancer switches algorithms. */
import type { Sample, Store } from "../../../protocols/load-balancing/pictures.ts";
import {
  At,
  Chip,
  color,
  Explained,
  Panel,
  Text,
  tint,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import store, { ALGORITHMS } from "./store.tsx";

interface BacklogProps {
  readonly samples: readonly Sample[];
  /** The name of the algorithm before the switch. */
  readonly former: string;
  readonly time: number;
  readonly width: number;
  readonly height: number;
}

/** Draws from its top left corner. If it's too short for the chart, it shows only the two lengths. */
function Backlog({ samples, former, time, width, height }: BacklogProps) {
  const last = samples.at(-1);
  if (!last) return null;
  const split = samples.findIndex(({ algorithm }) => algorithm === last.algorithm);
  const { time: switchedAt, length: before } = samples[split]!;
  const hue = last.length < before ? "good" : "gray";
  const change = split > 0 ? `${before} → ${last.length}` : `${last.length}`;
  if (height < 60)
    return (
      <Chip
        x={width / 2}
        y={height / 2}
        text={`s1’s line\n${change}`}
        hue={hue}
        look="solid"
        size={13}
      />
    );
  const start = samples[0]!.time;
  const [top, floor] = [32, height - 20];
  const most = Math.max(1, ...samples.map(({ length }) => length));
  const xOf = (at: number) => 8 + ((width - 16) * (at - start)) / Math.max(1, time - start);
  const areaOf = (part: readonly Sample[], end: number) =>
    `M${xOf(part[0]?.time ?? end)} ${floor} ${part
      .map((one) => `H${xOf(one.time)} V${floor - ((floor - top) * one.length) / most}`)
      .join(" ")} H${xOf(end)} V${floor} Z`;
  return (
    <>
      <Panel x={0} y={0} width={width} height={height} />
      <Chip x={width / 2} y={16} text={`s1’s line: ${change}`} hue={hue} look="solid" size={15} />
      <path
        d={areaOf(samples.slice(0, split), switchedAt)}
        strokeWidth={1.5}
        style={{ fill: tint("bad", 0.35), stroke: color("bad") }}
      />
      <Explained as="Chart: the slow server’s line since the balancer switched">
        <path
          d={areaOf(samples.slice(split), time)}
          strokeWidth={1.5}
          style={{ fill: tint(hue, 0.45), stroke: color(hue) }}
        />
      </Explained>
      <Text x={8} y={floor + 10} anchor="start" text={former} hue="bad" size={13} />
      <Text x={width - 8} y={floor + 10} anchor="end" text="now" hue={hue} size={13} />
    </>
  );
}

function Picture(props: PictureProps<Store>) {
  const { facts, width, height, time } = props;
  const samples = facts.backlog ?? [];
  const former = samples[0]?.algorithm ?? facts.algorithm;
  const chart = width > 500 ? { width: 160, height: 90 } : { width: 82, height: 42 };
  return (
    <store.Picture {...props}>
      <At x={6} y={height - chart.height - 5}>
        <Backlog samples={samples} former={ALGORITHMS[former] ?? former} time={time} {...chart} />
      </At>
    </store.Picture>
  );
}

export default { ...store, Picture } satisfies Drawing<Store>;
