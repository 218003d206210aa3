/** The first server's board, the traveler who asks it, and where she ends up. It's low enough to show for two runs. */
import type { Airport } from "../../../lessons/raft-reads/illustrations.ts";
import { At, SCENERY, useEnvironment, type Drawing, type PictureProps } from "../kit/index.ts";
import { Bandmate, describeTour, Skyline } from "../raft-replication/parts/Skyline.tsx";
import { Board } from "./parts/Board.tsx";

/** `sky` is the window's height, and `venues` is where the room for the cities begins. */
const WIDE = {
  sky: 140,
  venues: 390,
  board: [164, 122],
  desk: [96, 94],
  client: [232, 142],
  person: 72,
} as const;
const NARROW = {
  sky: 100,
  venues: 124,
  board: [112, 84],
  desk: [62, 62],
  client: [160, 134],
  person: 48,
} as const;

function Picture({ facts, width, height }: PictureProps<Airport>) {
  const { isForChild } = useEnvironment();
  const { sky, venues, board, desk, client, person } = width > 500 ? WIDE : NARROW;
  return (
    <>
      <rect
        width={width}
        height={height}
        rx={10}
        style={{ fill: isForChild ? SCENERY.grass : SCENERY.stone }}
      />
      <Skyline tour={facts} width={width} height={sky} from={venues} isHidden={false} />
      <At x={desk[0]} y={desk[1]}>
        <Board desk={facts.desks[0]!} width={board[0]} height={board[1]} isUnknown={false} />
      </At>
      <Bandmate client={facts.clients[0]!} x={client[0]} y={client[1]} size={person} side="right" />
    </>
  );
}

export default {
  sizes: [
    [720, 190],
    [360, 170],
  ],
  describe: ({ facts }) => describeTour(facts),
  Picture,
} satisfies Drawing<Airport>;
