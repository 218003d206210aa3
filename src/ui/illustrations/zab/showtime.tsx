/** This picture puts the history of B, the server that takes over, beside the front row that results from it. */
import type { BoxOffice } from "../../../protocols/zab/box-office.ts";
import { Arrow, At, SCENERY, Scenery, type Drawing, type PictureProps } from "../kit/index.ts";
import { Booth } from "./parts/Booth.tsx";
import { FrontRow } from "./parts/FrontRow.tsx";

const SEATS = 3;

function Picture({ facts: { booths, seats, first }, width, height }: PictureProps<BoxOffice>) {
  const isWide = width > 500;
  const [booth, row, tall] = isWide ? [170, 470, 170] : [108, 222, 110];
  return (
    <>
      <Scenery width={width} height={height} rx={12} fill={SCENERY.wall} />
      <At x={booth / 2 + 12} y={20}>
        <Booth
          booth={booths[1]!}
          first={first}
          seats={SEATS}
          width={booth}
          height={height - 26}
          isShuttered={false}
          isCompared={false}
        />
      </At>
      {isWide && (
        <Arrow from={[booth + 24, height / 2]} to={[width - row - 16, height / 2]} width={6} />
      )}
      <At x={width - row / 2 - 8} y={(height - tall) / 2}>
        <FrontRow
          seats={seats.slice(0, SEATS)}
          first={first}
          width={row}
          height={tall}
          isSecret={false}
        />
      </At>
    </>
  );
}

export default {
  sizes: [
    [720, 190],
    [360, 170],
  ],
  describe: ({ facts }) =>
    facts.seats
      .slice(0, SEATS)
      .map(
        ({ owners }, i) =>
          `Seat ${facts.first + i} belongs to ${owners.join(" and ") || "no one"}.`,
      )
      .join(" "),
  Picture,
} satisfies Drawing<BoxOffice>;
