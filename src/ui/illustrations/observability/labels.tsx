/** The learner splits an error metric by labels to find a bug, without burying the collector in time series. */
import { useState } from "react";
import {
  At,
  Chip,
  color,
  ExampleTag,
  Head,
  Panel,
  Person,
  SCENERY,
  Text,
  tint,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Button } from "../kit/Button.tsx";
import { Cheer } from "../kit/Cheer.tsx";
import { Hat } from "./parts/Hat.tsx";
import { cardinalityOf, LABELS, MAX_SERIES, seriesOf, verdictOn } from "./parts/series.ts";

const VERDICTS = {
  unsplit: { text: "Errors are up, but for whom?", hue: "gray" },
  useless: { text: "They all spike, so that’s no clue.", hue: "warning" },
  closer: { text: "Closer! Can you narrow it down?", hue: "warning" },
  found: { text: "Found it: phones in Asia!", hue: "good" },
  buried: { text: "I have to keep ALL of these?", hue: "bad" },
} as const;

/** Each sheet's row and column in the heap that buries the collector. */
const HEAP = [2, 3, 4, 5, 6].flatMap((count, row) =>
  Array.from({ length: count }, (_, i) => [row, i - (count - 1) / 2] as const),
);

interface Size {
  readonly width: number;
  readonly height: number;
}

/** Draws a time series that rises from the origin, which is at its bottom center. */
function Line({ hasSpike, width, height }: Size & { readonly hasSpike: boolean }) {
  const levels = [0, 0.12, 0, 0.1, ...(hasSpike ? [1, 0.85, 1] : [0, 0.12, 0.05])];
  const points = levels.map((level, i) => `${(i / 6 - 0.5) * width},${-level * height}`).join(" ");
  const hue = hasSpike ? "bad" : "blue";
  return (
    <>
      <polygon points={`${points} ${width / 2},0`} style={{ fill: tint(hue, 0.3) }} />
      <polyline points={points} strokeWidth={3} style={{ fill: "none", stroke: color(hue) }} />
    </>
  );
}

function Charts({ series, width, height }: Size & { series: ReturnType<typeof seriesOf> }) {
  const columns = Math.min(series.length, series.length === 4 ? 2 : 3);
  const [wide, tall] = [width / columns, height / Math.ceil(series.length / columns)];
  const size = width > 500 ? 16 : 13;
  const face = Math.min(72, wide / 5, tall - 2.1 * size);
  return series.map(({ names, hasSpike }, i) => (
    <At key={names.join()} x={((i % columns) + 0.5) * wide} y={Math.floor(i / columns) * tall}>
      <Panel
        x={2 - wide / 2}
        y={0}
        width={wide - 4}
        height={tall - 4}
        hue={hasSpike ? "bad" : undefined}
      />
      <Text
        y={size - 1}
        text={names.join(", ") || "Errors over time, for all customers"}
        size={size}
      />
      <Head
        look={i % 2}
        mood={hasSpike ? "sad" : "happy"}
        x={10 + 0.6 * face - wide / 2}
        y={tall / 2 + 0.6 * size}
        size={face}
      />
      <At x={0.65 * face} y={tall - 10}>
        <Line hasSpike={hasSpike} width={wide - 1.3 * face - 28} height={tall - 2 * size - 10} />
      </At>
    </At>
  ));
}

function Heap({ hasFaces, width, height }: Size & { readonly hasFaces: boolean }) {
  const scale = height / 270;
  return (
    <>
      <At x={width / 2} y={0.3 * height} scale={1.4 * scale}>
        <Person id="ops" look={7} shirt="indigo" mood="worried" size={84} />
        <At y={-20}>
          <Hat />
        </At>
      </At>
      {HEAP.map(([row, column], i) => (
        <At
          key={i}
          x={width / 2 + 80 * scale * column}
          y={(0.52 + 0.085 * row) * height}
          rotate={((i * 23) % 41) - 20}
          scale={scale}
        >
          <Panel x={-48} y={-22} width={96} height={44} />
          <At x={hasFaces ? 16 : 0} y={10}>
            <Line hasSpike={i % 7 === 3} width={hasFaces ? 46 : 76} height={22} />
          </At>
          {hasFaces && <Head look={i} x={-27} />}
        </At>
      ))}
    </>
  );
}

function Picture({ width, height }: PictureProps<null>) {
  const [chosen, setChosen] = useState<readonly string[]>([]);
  const labels = LABELS.filter(({ name }) => chosen.includes(name));
  const verdict = verdictOn(labels);
  const [size, top, foot] = width > 500 ? [18, 46, 128] : [13, 36, 92];
  const board = { width: width - 16, height: height - top - foot };
  const step = board.width / LABELS.length;
  const toggle = (name: string) =>
    setChosen(chosen.includes(name) ? chosen.filter((one) => one !== name) : [...chosen, name]);
  return (
    <>
      <rect width={width} height={height} rx={12} style={{ fill: SCENERY.night }} />
      <ExampleTag x={width - 10} y={top / 2} anchor="end" size={13} />
      <Chip
        x={10}
        y={top / 2}
        anchor="start"
        text={`${cardinalityOf(labels).toLocaleString("en-US")} series (max ${MAX_SERIES})`}
        hue={verdict === "buried" ? "bad" : "good"}
        size={size}
      />
      <At x={8} y={top}>
        {verdict === "buried" ? (
          <Heap {...board} hasFaces={chosen.includes("Customer")} />
        ) : (
          <Charts {...board} series={seriesOf(labels)} />
        )}
      </At>
      <g aria-live="polite">
        <Chip
          {...VERDICTS[verdict]}
          x={width / 2}
          y={height - foot + 1.2 * size}
          look="solid"
          size={size}
        />
      </g>
      {LABELS.map(({ name, count }, i) => (
        <At key={name} x={8 + (i + 0.5) * step} y={height - 2.3 * size}>
          <Button
            label={`${chosen.includes(name) ? "Remove" : "Add"} the ${name} label`}
            width={step - 6}
            height={3.4 * size}
            onPress={() => toggle(name)}
          >
            <Text y={-0.6 * size} text={name} size={size} />
            <Text
              y={0.7 * size}
              text={`× ${count < 1e6 ? count : `${count / 1e6} million`}`}
              size={size}
            />
            {chosen.includes(name) && (
              <rect
                x={3 - step / 2}
                y={-1.7 * size}
                width={step - 6}
                height={3.4 * size}
                rx={8}
                strokeWidth={5}
                style={{ fill: "none", stroke: color("indigo") }}
              />
            )}
          </Button>
        </At>
      ))}
      <Cheer when={verdict === "found"} />
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: () =>
    `An example: a bug hits only some orders. Split the error metric by labels to find out which, using at most ${MAX_SERIES} time series.`,
  Picture,
} satisfies Drawing<null>;
