/** The three designs, how many times each can run a payment, and the names of its guarantee. */
import { At, Chip, color, Envelope, ExampleTag, Panel, SCENERY, Text, tint } from "../kit/index.ts";
import type { Drawing, PictureProps } from "../kit/index.ts";

const HEADINGS = ["The app", "Times paid", "Semantics"];
/** Each column's center, as a fraction of the width. */
const COLUMNS = [0.2, 0.49, 0.795];
const DESIGNS = [
  {
    app: "Sends once",
    requests: ["pay"],
    runs: "0 or 1",
    receipts: ["maybe"],
    name: "at most once",
    alias: "“maybe”",
  },
  {
    app: "Retries, no ID",
    requests: ["pay", "pay"],
    runs: "1 or more",
    receipts: ["sure", "extra"],
    name: "at least once",
    alias: null,
  },
  {
    app: "Retries, same ID",
    requests: ["#1", "#1"],
    runs: "1",
    receipts: ["sure"],
    name: "effectively once",
    alias: "“at most once”",
  },
] as const;
const HUES = { maybe: "gray", sure: "good", extra: "bad" } as const;

function Picture({ width, height }: PictureProps<null>) {
  const [top, size, zoom] = width > 500 ? [60, 20, 1.2] : [42, 13, 0.75];
  const band = (height - top - 28) / DESIGNS.length;
  const xOf = (i: number): number => width * COLUMNS[i]!;
  return (
    <>
      <rect width={width} height={height} rx={12} style={{ fill: SCENERY.sky }} />
      {HEADINGS.map((text, i) => (
        <Text key={i} x={xOf(i)} y={top / 2 + 2} text={text} size={size} weight={800} />
      ))}
      {DESIGNS.map(({ app, requests, runs, receipts, name, alias }, row) => (
        <At key={app} y={top + band * (row + 0.5) - 4}>
          <Panel
            x={12}
            y={4 - band / 2}
            width={width - 24}
            height={band - 8}
            {...(runs === "1" && { hue: "good" as const })}
          />
          {requests.map((label, i) => (
            <At key={i} x={xOf(0) + 52 * zoom * (i - (requests.length - 1) / 2)} y={-0.22 * band}>
              <Envelope size={42 * zoom} />
              <Text y={14 * zoom + 11} text={label} hue="blue" />
            </At>
          ))}
          <Text x={xOf(0)} y={0.28 * band} text={app} size={size} weight={800} />
          {receipts.map((kind, i) => (
            <At
              key={i}
              x={xOf(1) + 54 * zoom * (i - (receipts.length - 1) / 2)}
              y={-0.13 * band}
              scale={zoom}
            >
              <path
                d={`M-24 -21 H24 V19 ${"l-4 5 l-4 -5 ".repeat(6)}Z M-14 -9 h28 M-14 0 h28 M-14 9 h16`}
                strokeWidth={1.8}
                strokeDasharray={kind === "sure" ? undefined : "4 3"}
                style={{ fill: tint(HUES[kind]), stroke: color(HUES[kind]) }}
              />
            </At>
          ))}
          <Text x={xOf(1)} y={0.28 * band} text={runs} size={size} />
          <Chip
            x={xOf(2)}
            y={alias ? -0.2 * band : 0}
            text={name}
            hue={runs === "1" ? "good" : "gray"}
            look={runs === "1" ? "solid" : "soft"}
            size={size}
            width={0.31 * width}
          />
          {alias && (
            <Text
              x={xOf(2)}
              y={0.2 * band}
              text={`Some textbooks:\n${alias}`}
              hue="gray"
              size={width > 500 ? 15 : 13}
              weight={500}
            />
          )}
        </At>
      ))}
      <ExampleTag x={width - 12} y={height - 17} anchor="end" size={13} />
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: () =>
    "Sending once pays at most once. Retrying without an ID pays at least once. Retrying with the same ID takes effect exactly once. Some textbooks call the first design “maybe” and the last “at most once.”",
  Picture,
} satisfies Drawing<null>;
