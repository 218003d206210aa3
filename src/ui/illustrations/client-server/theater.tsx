/** A theater with a seat for each call. The seat of a call that timed out stays empty. */
import type { Seats } from "../../../protocols/client-server/pictures.ts";
import {
  At,
  color,
  EDGE,
  Head,
  SCENERY,
  Text,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Ticket } from "./parts/props.tsx";

const COLUMNS = 20;

function summaryOf(seats: Seats): string {
  const empty = seats.filter((seat) => seat !== "answered").length;
  const sold = seats.filter((seat) => seat === "sold").length;
  return `${empty} of ${seats.length} gave up${sold > 0 ? `, but ${sold} paid` : ""}`;
}

function Picture({ facts, width, height }: PictureProps<Seats>) {
  const [cell, row] = [(width - 24) / COLUMNS, 0.078 * height];
  return (
    <>
      <rect width={width} height={height} rx={12} style={{ fill: SCENERY.night }} />
      <g strokeWidth={2} style={{ stroke: EDGE }}>
        <rect
          x={0.07 * width}
          y={8}
          width={0.86 * width}
          height={0.15 * height}
          rx={8}
          style={{ fill: SCENERY.velvet }}
        />
        <rect
          x={0.14 * width}
          y={14}
          width={0.72 * width}
          height={0.15 * height - 12}
          rx={3}
          style={{ fill: SCENERY.paper }}
        />
      </g>
      <Text
        x={width / 2}
        y={8 + 0.075 * height}
        text={summaryOf(facts)}
        size={width > 500 ? 26 : 15}
      />
      {facts.map((seat, i) => (
        <At
          key={i}
          x={12 + ((i % COLUMNS) + 0.5) * cell}
          y={0.2 * height + (Math.floor(i / COLUMNS) + 0.5) * row}
        >
          <rect
            x={-0.46 * cell}
            y={-0.42 * row}
            width={0.92 * cell}
            height={0.86 * row}
            rx={cell / 4}
            style={{ fill: seat === "answered" ? SCENERY.paper : color("bad") }}
          />
          {seat === "answered" && (
            <Head look={7 * i + Math.floor(i / 3)} mood="happy" size={0.62 * cell} />
          )}
          {seat === "sold" && <Ticket size={0.82 * cell} />}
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
  describe: ({ facts }) => `${summaryOf(facts)}.`,
  Picture,
} satisfies Drawing<Seats>;
