/** A larger room: rows of players whose screens fill up, and the uplinks that are at work. */
import type { Arena } from "../../../protocols/peer-to-peer/pictures.ts";
import {
  Arrow,
  At,
  Bubble,
  Chip,
  color,
  EDGE,
  Handle,
  Head,
  hueOf,
  Person,
  SCENERY,
  SURFACE,
  Text,
  tint,
  useEnvironment,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { numbersTo } from "./parts/layout.ts";
import { Rate } from "./parts/Rate.tsx";
import { Rack } from "./parts/Station.tsx";

interface ScreenProps {
  readonly width: number;
  readonly share: number;
  /** Without a list of chunks, the screen fills up like a progress bar. */
  readonly chunks: readonly number[] | undefined;
}

/** Draws a player's screen, which stands on the origin. */
function Screen({ width, share, chunks }: ScreenProps) {
  const [height, edge] = [0.56 * width, width / 16];
  const tile = (width - 2 * edge) / 4;
  return (
    <At x={-width / 2} y={-height}>
      <rect
        width={width}
        height={height}
        rx={1.5 * edge}
        strokeWidth={Math.max(1.5, edge)}
        style={{ fill: SURFACE, stroke: share === 1 ? color("good") : EDGE }}
      />
      {chunks?.map((n) => (
        <rect
          key={n}
          x={edge + ((n - 1) % 4) * tile + 0.4}
          y={edge + Math.floor((n - 1) / 4) * tile + 0.4}
          width={tile - 0.8}
          height={tile - 0.8}
          rx={tile / 6}
          style={{ fill: tint(hueOf(n), 0.75) }}
        />
      )) ?? (
        <rect
          x={edge}
          y={edge}
          width={share * 4 * tile}
          height={height - 2 * edge}
          style={{ fill: tint(share === 1 ? "good" : "blue", 0.7) }}
        />
      )}
    </At>
  );
}

/** Draws one side of a race. It shows every screen, and one player who speaks for the room. */
function Race({ facts, width, floor }: { facts: Arena; width: number; floor: number }) {
  const { isForChild } = useEnvironment();
  const { members, progress } = facts;
  const isWide = width > 500;
  const [columns, rack, left, side, size] = isWide ? [10, 68, 130, 140, 100] : [6, 38, 72, 96, 76];
  const rows = Math.ceil(members.length / columns);
  const [pitch, rise] = [(width - left - side) / columns, (floor - 16) / rows];
  const screen = 0.72 * pitch;
  const xOf = (i: number) => left + ((i % columns) + 0.5) * pitch;
  const yOf = (i: number) => 8 + (Math.floor(i / columns) + 0.5) * rise;
  const isDone = members.every(({ share }) => share === 1);
  const isSwarm = members.some(({ canUpload }) => canUpload);
  const mood = isDone ? "happy" : !isSwarm && progress.sharers > 15 ? "asleep" : "neutral";
  const percent = `${progress.sharers}%`;
  return (
    <>
      <At x={8 + rack / 2} y={floor - 0.46 * rack}>
        {isForChild ? <Person id="server" size={rack} /> : <Rack size={rack} />}
        <Arrow from={[rack / 2 + 2, 0]} to={[left - rack / 2 - 8, 0]} hue="orange" width={3} />
      </At>
      {isSwarm && (
        <path
          d={members
            .map(
              (_, i) =>
                `M${xOf(Math.max(i - 1, i - (i % columns)))} ${yOf(i)} H${xOf(i)} V${yOf(Math.max(0, i - columns))}`,
            )
            .join(" ")}
          strokeWidth={isWide ? 3 : 2}
          style={{ fill: "none", stroke: color("blue") }}
        />
      )}
      {members.map(({ share }, i) => (
        <At key={i} x={xOf(i)} y={yOf(i) + 0.28 * screen}>
          <Screen width={screen} share={share} chunks={undefined} />
        </At>
      ))}
      <At x={width - side / 2} y={floor - 0.48 * size}>
        <Person look={0} size={size} mood={mood} />
        <Bubble
          y={-0.56 * size}
          text={isDone ? "All done!" : isForChild ? "Not yet…" : `${percent}…`}
          hue={isDone ? "good" : "gray"}
          size={isWide ? 18 : 15}
        />
      </At>
    </>
  );
}

/** The most players that sit in one row. */
const PER_ROW = 10;

function Desks({ facts, width, height, floor }: PictureProps<Arena> & { floor: number }) {
  const { isForChild, dialFor } = useEnvironment();
  const { members, screens, uploads, serverRate, progress } = facts;
  const [isWide, isTall] = [width > 500, height > 250];
  // While the learner can add peers, the row keeps an empty seat for each one.
  const places = dialFor("set peers")?.stops.at(-1) ?? members.length;
  const rows = Math.min(3, Math.ceil(places / PER_ROW));
  const columns = Math.max(PER_ROW, Math.ceil(places / rows));
  const [left, rack, font] = isWide ? [92, 68, 16] : [48, 38, 13];
  const pitch = (width - left - (rows === 1 ? 20 : 6)) / columns;
  const top = isTall ? 0.17 * height : 26;
  const rise = Math.min((floor - top) / rows, 1.7 * pitch);
  const screen = Math.min(0.86 * pitch, 0.74 * rise);
  const person = Math.min(0.9 * pitch, rise - 0.56 * screen - 5);
  const xOf = (i: number) => (i < 0 ? left / 2 : left + ((i % columns) + 0.5) * pitch);
  const deskOf = (row: number) => floor - (rows - 1 - row) * rise - person - 1;
  const sky = deskOf(0) - 0.56 * screen - 3;
  const isIdle = members.every(({ canUpload }) => !canUpload);
  // The teacher has no cable to lead up to her speech bubble, so she sits on a tall perch.
  const perch = isForChild && isTall ? sky + rack : floor;
  const Player = person > 34 ? Person : Head;
  return (
    <>
      {numbersTo(rows).map((row) => (
        <g key={row}>
          <rect
            x={left}
            y={deskOf(row - 1)}
            width={columns * pitch}
            height={isWide ? 6 : 3}
            rx={2}
            style={{ fill: SCENERY.wood }}
          />
          {rows > 1 && !isForChild && (
            <path
              d={`M${left / 2} ${floor - rack / 2} V${deskOf(row - 1) - 0.28 * screen} H${xOf(columns - 1)}`}
              strokeWidth={isWide ? 4 : 2.5}
              style={{ fill: "none", stroke: color("orange") }}
            />
          )}
        </g>
      ))}
      {perch < floor && (
        <rect
          x={(left - 0.6 * rack) / 2}
          y={perch - 0.15 * rack}
          width={0.6 * rack}
          height={floor - perch + 0.15 * rack}
          style={{ fill: SCENERY.wood }}
        />
      )}
      <At x={left / 2} y={perch - 0.46 * rack}>
        {isForChild ? <Person id="server" size={rack} /> : <Rack size={rack} />}
      </At>
      {rows === 1 &&
        uploads.map(({ from, to }, i) => (
          <Arrow
            key={i}
            from={[xOf(from), from < 0 ? floor - rack : sky]}
            to={[xOf(to), sky]}
            bend={Math.sign(to - from) * Math.min(sky - 28, 10 + 5 * Math.abs(to - from))}
            hue={from < 0 ? "orange" : "blue"}
            width={isWide ? 3 : 2}
          />
        ))}
      {Array.from({ length: places }, (_, i) => {
        const { share = 0 } = members[i] ?? {};
        const isBored = isIdle && share > 0.1 + 0.06 * (i % 7);
        return (
          <At
            key={i}
            x={xOf(i)}
            y={deskOf(Math.floor(i / columns))}
            opacity={i < members.length ? 1 : 0.16}
          >
            <Screen width={screen} share={share} chunks={screens?.[i]} />
            {i < members.length && (
              <Player
                look={i}
                y={person / 2 + 2}
                size={person}
                mood={share === 1 ? "happy" : isBored ? "asleep" : "neutral"}
              />
            )}
          </At>
        );
      })}
      {isTall && isIdle && (
        <Bubble
          x={left / 2}
          y={sky}
          shift={isWide ? 128 : 108}
          text={
            isForChild
              ? "I’m writing as fast as I can!"
              : `I can only send ${serverRate} copies per hour!`
          }
          hue="orange"
          size={isWide ? 19 : 13}
        />
      )}
      {!isForChild && (
        <Chip
          x={width - 6}
          y={isTall ? 18 : 14}
          anchor="end"
          text={`${progress.sharers}%${isTall && !isWide ? "" : " downloaded"}`}
          hue={progress.sharers === 100 ? "good" : "gray"}
          look={progress.sharers === 100 ? "solid" : "soft"}
          size={isTall ? font : 13}
        />
      )}
      {/* Only the top run of the toy has the handle, and its peers are the idle ones. */}
      {members.length < places - 2 && isIdle && (
        <Text
          x={xOf(members.length) + 26 - 0.2 * pitch}
          y={floor - person / 2}
          anchor="start"
          text={isForChild ? "Add kids" : "Add peers"}
          hue="blue"
          size={font}
        />
      )}
      <Handle
        setting="set peers"
        at={(peers) => [left + peers * pitch + (peers < places ? 12 : 4), floor - person / 2]}
        isBare
      />
    </>
  );
}

function Picture(props: PictureProps<Arena>) {
  const { facts, width, height } = props;
  const isTall = height > 250;
  const floor = height - (isTall ? 44 : 30);
  const Players = isTall || facts.members.length <= PER_ROW ? Desks : Race;
  return (
    <>
      <rect width={width} height={height} rx={12} style={{ fill: SCENERY.sky }} />
      <path
        d={`M0 ${floor} H${width} V${height - 12} q0 12 -12 12 H12 q-12 0 -12 -12 Z`}
        style={{ fill: SCENERY.sand }}
      />
      <At y={(floor + height) / 2}>
        <Rate crowd={facts} width={width} />
      </At>
      <Players {...props} floor={floor} />
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
    [720, 190],
    [360, 170],
  ],
  describe: ({ facts: { members } }) =>
    `${members.filter(({ canUpload }) => canUpload).length} of ${members.length} players upload. ${members.filter(({ share }) => share === 1).length} are done.`,
  Picture,
} satisfies Drawing<Arena>;
