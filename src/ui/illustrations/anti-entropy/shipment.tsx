/** The large table's leaves as crates on shelves, and the truck that carries every crate with a changed row in it. */
import type { Shipment } from "../../../protocols/anti-entropy/trees.ts";
import {
  At,
  Bubble,
  Chip,
  color,
  EDGE,
  Explained,
  Handle,
  Head,
  Mark,
  SCENERY,
  Scenery,
  SURFACE,
  Text,
  tint,
  useEnvironment,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";

const PER_SHELF = 10;
/** The most changed rows that a crate has room for. */
const MAX_DOTS = 9;

/** The toy's limits on the fraction of the table that is sent, and on the hashes. */
const [MAX_SHARE, MAX_HASHES] = [0.25, 55_000];

const PER_SHEET = 11_000;

const count = (n: number): string => n.toLocaleString("en-US");
const percent = (share: number): string => `${(100 * share).toFixed(1)}%`;

function Shelves({ facts, width, height }: PictureProps<Shipment>) {
  const [pitch, rise] = [(width - 24) / PER_SHELF, 0.115 * height];
  const [w, h] = [0.82 * pitch, 0.76 * rise];
  return Array.from({ length: facts.leaves }, (_, i) => {
    const missed = facts.sent?.missed[i] ?? 0;
    return (
      <At
        key={i}
        x={12 + pitch * ((i % PER_SHELF) + 0.5)}
        y={34 + rise * (Math.floor(i / PER_SHELF) + 0.5)}
      >
        <rect x={-pitch / 2} y={h / 2} width={pitch} height={5} style={{ fill: SCENERY.wood }} />
        <Explained
          as={
            missed > 0
              ? "Sent leaf: all of its rows go on the truck"
              : facts.sent
                ? "Matching leaf: none of its rows are sent"
                : "Leaf: a batch of rows that share one hash"
          }
        >
          <rect
            x={-w / 2}
            y={-h / 2}
            width={w}
            height={h}
            rx={3}
            strokeWidth={1.5}
            style={{
              fill: missed > 0 ? tint("orange", 0.55) : facts.sent ? tint("good", 0.25) : SURFACE,
              stroke: EDGE,
            }}
          />
          <path
            d={[-0.29, 0, 0.29].map((row) => `M${-0.4 * w} ${row * h} h${0.8 * w}`).join(" ")}
            strokeWidth={0.12 * h}
            opacity={0.18}
            style={{ stroke: EDGE }}
          />
        </Explained>
        {!facts.sent && <Mark kind="unknown" size={0.55 * h} />}
        {Array.from({ length: Math.min(MAX_DOTS, missed) }, (_dot, j) => (
          <Explained key={j} as="Changed row: an update that B missed">
            <circle
              cx={0.28 * w * (((j + 1) % 3) - 1)}
              cy={0.29 * h * (((Math.floor(j / 3) + 1) % 3) - 1)}
              r={0.11 * h}
              style={{ fill: color("bad") }}
            />
          </Explained>
        ))}
      </At>
    );
  });
}

/** Draws one crate that the learner can stretch along a slot. Its scale is linear, like that of the slider below. */
function Crate({ facts, width, height }: PictureProps<Shipment>) {
  const dial = useEnvironment().dialFor("set table");
  if (!dial) return null;
  const [least, most] = [dial.stops[0]!, dial.stops.at(-1)!];
  const [left, half, size] = width > 500 ? [0.04 * width, 14, 15] : [0.04 * width, 9, 13];
  const shortest = 8.6 * size;
  const lengthOf = (rows: number) =>
    shortest + ((0.9 * width - shortest) * (rows - least)) / (most - least);
  return (
    <At x={left} y={0.475 * height}>
      <g strokeWidth={1.5} style={{ stroke: EDGE }}>
        <rect y={-half} width={0.93 * width} height={2 * half} rx={3} style={{ fill: SURFACE }} />
        <rect
          y={-half}
          width={lengthOf(facts.perLeaf)}
          height={2 * half}
          rx={3}
          style={{ fill: tint("blue") }}
        />
      </g>
      <Text x={6} anchor="start" text={`Leaf: ${count(facts.perLeaf)} rows`} size={size} />
      <Handle setting="set table" at={(rows) => [lengthOf(rows), 0]} />
    </At>
  );
}

/** Draws a truck whose trailer could hold the whole table. */
function Truck({ facts, width, height }: PictureProps<Shipment>) {
  const [left, length, top, bottom] = [0.04 * width, 0.76 * width, 0.59 * height, 0.8 * height];
  const share = (facts.sent?.rows ?? 0) / facts.total;
  const [cab, wheel] = [left + length + 4, 0.04 * height];
  const trailer = { x: left, y: top, height: bottom - top };
  return (
    <g strokeWidth={2} style={{ stroke: EDGE }}>
      <rect {...trailer} width={length} style={{ fill: SURFACE }} />
      <rect
        {...trailer}
        width={length * share}
        style={{ fill: tint("orange", 0.55), stroke: "none" }}
      />
      <rect {...trailer} width={length} style={{ fill: "none" }} />
      {facts.sent && (
        <rect
          {...trailer}
          width={Math.max(2, length * facts.needed)}
          style={{ fill: color("bad"), stroke: color("bad") }}
        />
      )}
      <path
        d={`M${cab} ${bottom} V${top + 14} h${0.09 * width} l${0.06 * width} ${0.09 * height} V${bottom} Z`}
        style={{ fill: color("blue") }}
      />
      <path
        d={`M${cab + 0.012 * width} ${top + 20} h${0.074 * width} l${0.052 * width} ${0.08 * height} v${0.025 * height} h${-0.126 * width} Z`}
        style={{ fill: SCENERY.sky }}
      />
      {[0.12, 0.22, 0.7, 0.88].map((at) => (
        <circle
          key={at}
          cx={at * width}
          cy={bottom + wheel / 2}
          r={wheel}
          strokeWidth={6}
          style={{ fill: SCENERY.metal }}
        />
      ))}
    </g>
  );
}

/** Returns how the driver feels about carrying this fraction of the table, and what he says. */
function reactionTo(share: number, hashes: number) {
  if (share === 0) return ["neutral", "How much is coming?"] as const;
  if (hashes > MAX_HASHES) return ["worried", "Too much paperwork!"] as const;
  if (share < MAX_SHARE) return ["happy", "Just right. Let’s roll!"] as const;
  return share < 0.5
    ? (["worried", "Can we go lighter?"] as const)
    : (["sad", "All this for a few rows?"] as const);
}

/** Draws the toy's two limits: a line on the trailer, and a row of papers for the hashes. */
function Limits({ facts: { hashes, sent }, width, height }: PictureProps<Shipment>) {
  const [left, length, size] = [0.04 * width, 0.76 * MAX_SHARE * width, width > 500 ? 20 : 13];
  const sheet = (length * PER_SHEET) / MAX_HASHES;
  // The count isn't under the limit until it's final.
  const hue = hashes > MAX_HASHES ? "bad" : sent ? "good" : "gray";
  return (
    <>
      <Explained as={hashes > 0 && `Paperwork: each sheet is ${count(PER_SHEET)} hashes`}>
        {Array.from({ length: Math.ceil(hashes / PER_SHEET) }, (_, i) => (
          <At key={i} x={left + sheet * i} y={0.895 * height}>
            <path
              d={`M0 0 h${sheet - 6} l4 4 V${0.075 * height} H0 Z`}
              strokeWidth={1.5}
              style={{
                fill: SCENERY.paper,
                stroke: i * PER_SHEET < MAX_HASHES ? EDGE : color("bad"),
              }}
            />
            <path
              d={[0.025, 0.04, 0.055].map((y) => `M3 ${y * height} H${sheet - 5}`).join(" ")}
              style={{ stroke: color("gray") }}
            />
          </At>
        ))}
      </Explained>
      <path
        d={`M${left + length} ${0.59 * height} V${0.78 * height} M${left + length} ${0.875 * height} V${0.985 * height}`}
        strokeWidth={3}
        strokeDasharray="6 6"
        style={{ stroke: EDGE }}
      />
      <Chip x={left + length} y={0.635 * height} text={`${100 * MAX_SHARE}% limit`} size={13} />
      <Chip
        x={0.96 * width}
        y={0.93 * height}
        anchor="end"
        text={`${count(hashes)} hashes ${sent ? `(limit ${count(MAX_HASHES)})` : "so far"}`}
        hue={hue}
        size={size}
      />
    </>
  );
}

function Picture(props: PictureProps<Shipment>) {
  const { facts, width, height } = props;
  const { sent, total } = facts;
  const size = width > 500 ? 17 : 13;
  const [mood, words] = reactionTo((sent?.rows ?? 0) / total, facts.hashes);
  const isToy = useEnvironment().dialFor("set table") !== null;
  return (
    <g>
      <Scenery width={width} height={height} rx={14} fill={SCENERY.wall} />
      <path
        d={`M0 ${0.86 * height} H${width} V${height - 14} q0 14 -14 14 H14 q-14 0 -14 -14 Z`}
        style={{ fill: SCENERY.stone }}
      />
      <Text
        x={width / 2}
        y={19}
        size={size}
        text={`${count(facts.perLeaf)} rows per leaf (${facts.leaves} of ${count(Math.ceil(total / facts.perLeaf))} leaves shown)`}
      />
      <Shelves {...props} />
      <Truck {...props} />
      <Head id="c2" mood={mood} x={0.85 * width + 4} y={0.648 * height + 20} size={0.08 * height} />
      {width > 500 && <Bubble x={0.86 * width} y={0.595 * height} text={words} />}
      {sent && (
        <path
          d={`M${0.04 * width} ${0.582 * height} l-6 -11 h12 Z`}
          style={{ fill: color("bad") }}
        />
      )}
      <Text
        x={0.04 * width + 12}
        y={0.555 * height}
        anchor="start"
        size={size}
        hue="bad"
        text={`Rows that differ: ${percent(facts.needed)}`}
      />
      <Chip
        hue={!sent ? "gray" : !isToy ? "orange" : sent.rows / total < MAX_SHARE ? "good" : "bad"}
        x={0.56 * width}
        y={0.69 * height}
        size={1.7 * size}
        text={sent ? `Sent: ${percent(sent.rows / total)}` : "Sent: ?"}
      />
      {isToy ? (
        <Limits {...props} />
      ) : (
        <Text
          x={width / 2}
          y={0.93 * height}
          size={size}
          text={`Traffic: ${count(facts.hashes)} ${facts.hashes === 1 ? "hash" : "hashes"} and ${count(sent?.rows ?? 0)} rows`}
        />
      )}
      <Crate {...props} />
    </g>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: ({ facts: { sent, total, perLeaf } }) =>
    `With ${count(perLeaf)} rows per leaf, the repair has sent ${percent((sent?.rows ?? 0) / total)} of the table.`,
  Picture,
} satisfies Drawing<Shipment>;
