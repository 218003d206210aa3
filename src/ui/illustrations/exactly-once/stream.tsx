/** A what-if: a stream processor adds up two payments, and crashes while it saves the second. */
import {
  Arrow,
  At,
  Chip,
  color,
  EDGE,
  Emblem,
  Explained,
  Panel,
  SCENERY,
  Text,
  tint,
} from "../kit/index.ts";
import type { Drawing, PictureProps } from "../kit/index.ts";

const PAYMENTS = [10, 20];
const MOMENTS = ["Adds the 10", "Adds the 20,\nbut crashes", "Restarts, and\nredoes the 20"];
const CASES = [
  {
    title: "Two separate writes",
    hue: "bad",
    totals: ["Total: 10", "10 + 20 = 30", "30 + 20 = 50"],
    crash: "offset not saved",
    verdict: "20 counted twice",
  },
  {
    title: "Both in one transaction",
    hue: "good",
    totals: ["Total: 10", "Still 10", "10 + 20 = 30"],
    crash: "neither saved",
    verdict: "20 counted once",
  },
] as const;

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

function Picture({ width, height }: PictureProps<null>) {
  const [top, size, cell] = width < 500 ? [44, 13, 42] : [66, 18, 68];
  const band = (height - top) / CASES.length;
  const xOf = (moment: number): number => 12 + ((width - 24) * (moment + 0.5)) / MOMENTS.length;
  return (
    <>
      <rect width={width} height={height} rx={12} style={{ fill: SCENERY.sky }} />
      {MOMENTS.map((text, i) => (
        <Text key={i} x={xOf(i)} y={top / 2 + 2} text={text} size={size} />
      ))}
      {CASES.map(({ title, hue, totals, crash, verdict }, row) => (
        <At key={title} y={top + row * band}>
          <Panel x={12} y={0} width={width - 24} height={band - 12} hue={hue} />
          <Text x={22} y={size + 2} anchor="start" text={title} size={size} weight={800} />
          <Text x={width - 22} y={size + 2} anchor="end" text={verdict} hue={hue} size={size} />
          {totals.map((total, i) => (
            <At key={i} x={xOf(i)} y={0.46 * band}>
              {i > 0 && <Arrow from={[-0.19 * width, 6]} to={[-0.13 * width, 6]} />}
              {i === 1 && (
                <Text y={0.38 * band} text={crash} hue={hue} size={Math.max(13, size - 3)} />
              )}
              <List done={i === 2 ? 2 : 1} cell={cell} />
              {i === 1 && (
                <Emblem name="collision" x={1.2 * cell} y={-0.3 * cell} size={0.7 * cell} />
              )}
              <Chip
                y={0.225 * band}
                text={total}
                hue={i === 2 ? hue : "indigo"}
                look={i === 2 ? "solid" : "soft"}
                size={size}
              />
            </At>
          ))}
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
  describe: () =>
    "The list has payments of 10 and 20. If a crash saves the total without the offset, the total ends at 50. With one transaction, it ends at 30.",
  Picture,
} satisfies Drawing<null>;
