/** An example that compares the same gap in a history of results and in a history of requests. */
import {
  Arrow,
  At,
  Chip,
  ExampleTag,
  SCENERY,
  Text,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { FrontRow } from "./parts/FrontRow.tsx";

const SEATS = {
  skipped: { owners: [], isSkipped: true },
  bobs: { owners: ["c2"], isSkipped: false },
  free: { owners: [], isSkipped: false },
};
const KINDS = [
  {
    title: "Results",
    entry: "seat 2 goes to c2",
    seats: [SEATS.skipped, SEATS.bobs, SEATS.free],
    hue: "bad",
  },
  {
    title: "Requests",
    entry: "next seat for c2",
    seats: [SEATS.bobs, SEATS.free, SEATS.free],
    hue: "good",
  },
] as const;

function Picture({ width, height }: PictureProps<null>) {
  const [hall, tall, size] = width > 500 ? [400, 124, 17] : [204, 84, 13];
  const row = (height - 30) / 2;
  const edge = width - hall - 10;
  return (
    <>
      <ExampleTag x={width / 2} y={13} />
      {KINDS.map(({ title, entry, seats, hue }, i) => (
        <At key={title} y={30 + (i + 0.5) * row}>
          <rect
            y={4 - row / 2}
            width={width}
            height={row - 8}
            rx={12}
            style={{ fill: SCENERY.wall }}
          />
          <At x={0.45 * edge}>
            <Text y={-2.6 * size} text={title} size={size + 3} hue={hue} />
            <Chip text={entry} hue="indigo" look="solid" size={size} width={0.76 * edge} />
            <Chip
              y={2.1 * size}
              text="c1’s entry lost"
              hue="bad"
              look="open"
              size={size}
              width={0.76 * edge}
            />
          </At>
          <Arrow from={[0.87 * edge, 0]} to={[edge - 3, 0]} />
          <At x={edge + hall / 2} y={-tall / 2}>
            <FrontRow
              seats={seats}
              first={1}
              width={hall}
              height={tall}
              gaps={[]}
              isSecret={false}
            />
          </At>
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
    "An example: c1’s entry is lost. If entries are results, seat 1 is skipped. If they’re requests, c2 gets seat 1.",
  Picture,
} satisfies Drawing<null>;
