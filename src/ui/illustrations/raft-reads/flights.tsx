/** The first server's board behind a partition, the traveler who asks it, and where she ends up. It fits two runs. */
import type { Airport } from "../../../lessons/raft-reads/illustrations.ts";
import {
  At,
  Chip,
  Machine,
  Partition,
  SCENERY,
  Scenery,
  Text,
  useEnvironment,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Bandmate, describeTour, Skyline } from "../raft-replication/parts/Skyline.tsx";
import { Board } from "./parts/Board.tsx";
import { Spared } from "./parts/Spared.tsx";
import { isDeposed, isStale, isWithheld } from "./parts/stale.ts";

/** `sky` is the window's height, and `venues` is where the room for the cities begins. */
const WIDE = {
  sky: 112,
  venues: 400,
  board: [164, 122],
  desk: [222, 100],
  client: [352, 146],
  person: 68,
  wall: "M116 6 V184",
  others: [
    [54, 56],
    [54, 140],
  ],
} as const;
const NARROW = {
  sky: 88,
  venues: 124,
  board: [112, 84],
  desk: [62, 64],
  client: [186, 132],
  person: 48,
  wall: "M2 126 H144 V168",
  others: [
    [35, 152],
    [102, 152],
  ],
} as const;

function Picture({ facts, width, height }: PictureProps<Airport>) {
  const { isForChild, isCut } = useEnvironment();
  const { sky, venues, board, desk, client, person, wall, others } = width > 500 ? WIDE : NARROW;
  return (
    <>
      <Scenery
        width={width}
        height={height}
        rx={10}
        fill={isForChild ? SCENERY.grass : SCENERY.stone}
      />
      <Skyline
        tour={{ ...facts, clients: facts.clients.slice(0, 1) }}
        width={width}
        height={sky}
        from={venues}
        isHidden={false}
      />
      <At x={desk[0]} y={desk[1]}>
        <Board
          desk={facts.desks[0]!}
          width={board[0]}
          height={board[1]}
          isUnknown={false}
          isDeposed={isDeposed(facts.desks[0]!, facts)}
          isStale={isStale(facts.desks[0]!, facts)}
          hasMisled={facts.clients[0]!.state === "misled"}
        />
      </At>
      {isWithheld(facts.desks[0]!, facts) && (
        <Spared x={width > 500 ? 450 : 183} y={sky / 2} size={width > 500 ? 19 : 13} />
      )}
      {isCut("n1", "n2") && <Partition path={wall} look="bricks" thickness={12} />}
      {facts.desks.slice(1).map(({ id, role, city }, i) => (
        <At key={id} x={others[i]![0]} y={others[i]![1]}>
          {width > 500 && !isForChild ? (
            <Machine id={id} width={80} height={56} isLeader={role === "leader"}>
              <Text text={city ?? ""} size={17} />
            </Machine>
          ) : (
            <Chip
              text={isForChild ? id : `${id}: ${city ?? "?"}`}
              hue={role === "leader" ? "orange" : "blue"}
              size={13}
            />
          )}
        </At>
      ))}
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
