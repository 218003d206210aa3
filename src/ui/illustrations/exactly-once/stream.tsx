/** A what-if: a stream processor adds up two payments, and crashes while it saves the second. */
import {
  At,
  Chip,
  color,
  EDGE,
  Emblem,
  ExampleTag,
  Explained,
  Panel,
  SCENERY,
  Text,
  tint,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";

const PAYMENTS = [10, 20];

/** Returns the comic's three panels, with or without a transaction. */
const momentsOf = (isAtomic: boolean) => [
  { title: "Add the 10", total: 10, note: "both saved" },
  {
    title: "Add the 20,\nand crash",
    total: isAtomic ? 10 : 30,
    note: isAtomic ? "neither saved" : "offset not saved",
  },
  {
    title: "Restart, and\nredo the 20",
    total: isAtomic ? 30 : 50,
    note: isAtomic ? "20 added once" : "20 added twice",
  },
];

/** Draws the list of payments, with a flag after the ones that are done. */
function List({ done, cell }: { readonly done: number; readonly cell: number }) {
  return (
    <>
      {PAYMENTS.map((amount, i) => (
        <At key={amount} x={cell * (i - 0.5)}>
          <circle
            r={0.38 * cell}
            strokeWidth={2}
            style={{ fill: i < done ? tint("gray") : SCENERY.sun, stroke: EDGE }}
          />
          <Text text={String(amount)} size={0.36 * cell} weight={800} />
        </At>
      ))}
      <Explained as="Offset: the saved place in the list, just before the next payment">
        <At x={cell * (done - 1)}>
          <path
            d={`M0 ${0.32 * cell} V${-0.5 * cell}`}
            strokeWidth={4}
            style={{ stroke: color("indigo") }}
          />
          <Chip
            x={4}
            y={-0.38 * cell - 13}
            anchor="end"
            text="offset"
            hue="indigo"
            look="solid"
            size={13}
          />
        </At>
      </Explained>
    </>
  );
}

function Picture({ facts: isAtomic, width, height }: PictureProps<boolean>) {
  const [size, cell] = width < 500 ? [13, 50] : [22, 84];
  const column = (width - 8) / 3;
  const verdict = isAtomic ? "good" : "bad";
  return (
    <>
      <rect width={width} height={height} rx={12} style={{ fill: SCENERY.sky }} />
      <ExampleTag x={width - 10} y={18} anchor="end" size={13} />
      {momentsOf(isAtomic).map(({ title, total, note }, i) => (
        <At key={title} x={4 + column * (i + 0.5)}>
          <Panel
            x={3 - column / 2}
            y={38}
            width={column - 6}
            height={height - 48}
            hue={i === 2 ? verdict : undefined}
          />
          <Text y={0.19 * height} text={title} size={size} />
          <Emblem name={i === 1 ? "collision" : "robot"} y={0.36 * height} size={cell} />
          <At y={0.62 * height}>
            <List done={i === 2 ? 2 : 1} cell={cell} />
          </At>
          <Chip
            y={0.79 * height}
            text={`Total: ${total}`}
            hue={i === 2 ? verdict : "indigo"}
            look={i === 2 ? "solid" : "soft"}
            size={size + 4}
          />
          <Text y={0.9 * height} text={note} hue={i === 0 ? "gray" : verdict} size={size} />
        </At>
      ))}
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: ({ facts }) =>
    momentsOf(facts)
      .map(({ title, total, note }) => `${title}: ${note}, total ${total}.`)
      .join(" "),
  Picture,
} satisfies Drawing<boolean>;
