/** The whole group in a circle, for the steps about who contacts whom. They float in the pool, or sit around a campfire in the child's story. */
import type { Hop, Player, Table } from "../../../protocols/swim/table.ts";
import {
  along,
  Arrow,
  At,
  Chip,
  color,
  Crown,
  Envelope,
  Explained,
  Partition,
  Person,
  SCENERY,
  Scenery,
  Timer,
  tint,
  useEnvironment,
  type Drawing,
  type Hue,
  type Mood,
  type PictureProps,
  type Point,
} from "../kit/index.ts";
import { Campfire } from "./parts/Centerpiece.tsx";
import { crackOf, EIGHT } from "./parts/Game.tsx";
import { ARROW_HUES } from "./parts/hues.ts";
import { Mustache } from "./parts/Mustache.tsx";
import { Pool } from "./parts/Pool.tsx";
import { FEE } from "./parts/Seat.tsx";
import { summaryOf, suspectOf, unpickedIn } from "./parts/summary.ts";
import { Tube } from "./parts/Tube.tsx";

type Props = PictureProps<Table>;

/** Each pair is a distance from the center: `outer` for the seats at the ends, and `inner` for the others. */
const WIDE = { middle: 210, outer: [262, 68], inner: [104, 128], size: 68, text: 15 } as const;
const NARROW = { middle: 154, outer: [134, 45], inner: [52, 92], size: 42, text: 13 } as const;
const layoutOf = (width: number) => (width > 500 ? WIDE : NARROW);

/** The players keep the order that they have at their desks. */
function placeOf(id: string, width: number): Point {
  const { middle, outer, inner } = layoutOf(width);
  const seat = Math.max(0, EIGHT.indexOf(id));
  const [x, y] = seat % 4 === 0 || seat % 4 === 3 ? outer : inner;
  return [width / 2 + (seat % 4 < 2 ? -x : x), middle + (seat < 4 ? -y : y)];
}

/** Returns how many players sit between two who are on the same side, or zero if they're on opposite sides. */
function skippedBy(sender: string, receiver: string): number {
  const [a, b] = [EIGHT.indexOf(sender), EIGHT.indexOf(receiver)];
  return a < 4 === b < 4 ? Math.max(0, Math.abs(a - b) - 1) : 0;
}

/** Returns a path that stops short of both players. It curves around anyone between them, and away from the path in the other direction. */
function pathOf(sender: string, receiver: string, width: number) {
  const { middle, size } = layoutOf(width);
  const [a, b] = [placeOf(sender, width), placeOf(receiver, width)];
  const length = Math.max(size, Math.hypot(b[0] - a[0], b[1] - a[1]));
  const inward = Math.sign((b[0] - a[0]) * (a[1] - middle));
  const bend = 0.37 * size * skippedBy(sender, receiver) * inward || 0.035 * length;
  const gap = (0.62 * size) / length;
  const [from, to] = [along(a, b, gap, bend), along(a, b, 1 - gap, bend)];
  return { from, to, bend: bend * (1 - 2 * gap) ** 2 };
}

const lengthOf = ({ from, to }: { readonly from: Point; readonly to: Point }): number =>
  Math.max(1, Math.hypot(to[0] - from[0], to[1] - from[1]));

function moodOf(player: Player, { players, hops }: Table): Mood {
  if (player.status === "crashed") return "asleep";
  if (player.rejoins > 0) return "sad";
  if (hops.some(({ kind }) => kind === "host"))
    return hops.some(({ to }) => to === player.id) ? "happy" : "neutral";
  if (suspectOf(player)) return "waiting";
  const isProbing = player === players[0] && hops.some(({ kind }) => kind === "ping-req");
  return isProbing ? "worried" : "happy";
}

function Member({ player, facts, width, time }: Props & { readonly player: Player }) {
  const { isForChild } = useEnvironment();
  const { middle, size, text } = layoutOf(width);
  const { id, status, rejoins } = player;
  const [x, y] = placeOf(id, width);
  const isHost = facts.hops.some(
    ({ kind, from, to }) => kind === "host" && from === id && to === id,
  );
  const due = suspectOf(player)?.due ?? null;
  const [note, hue]: readonly [string | null, Hue] =
    status === "crashed"
      ? ["crashed", "gray"]
      : rejoins > 0
        ? [`−$${FEE * rejoins}`, "bad"]
        : unpickedIn(facts).includes(id)
          ? ["not picked", "warning"]
          : [null, due === null ? "gray" : "warning"];
  // A name goes on the outside of the circle, where no arrow passes.
  const nameY = y < middle ? -(isHost ? 0.85 : 0.53) * size - 11 : 0.55 * size + 11;
  const outward = Math.sign(x - width / 2);
  return (
    <At x={x} y={y}>
      {hue === "warning" && (
        <circle
          r={0.58 * size}
          strokeWidth={2}
          style={{ fill: tint(hue, 0.45), stroke: color(hue) }}
        />
      )}
      <Person id={id} size={size} mood={moodOf(player, facts)} />
      {!isForChild && <Tube size={size} isFlat={status === "crashed"} />}
      {rejoins > 0 && <Mustache y={-0.1 * size} scale={size / 70} />}
      {isHost && (
        <Explained as="Host: the player who keeps score for a game">
          <Crown y={-0.6 * size} size={0.55 * size} />
        </Explained>
      )}
      {due !== null && (
        <Explained
          as="Suspicion timeout: time left for the suspect to object"
          forChild="Stopwatch: time left for a quiet friend to speak up"
        >
          <Timer x={0.58 * size * outward} size={0.42 * size} left={(due - time) / facts.timeout} />
        </Explained>
      )}
      <Chip
        y={Math.max(nameY, 13 - y)}
        text={note ? `${id}: ${note}` : id}
        hue={hue}
        {...(note ? { look: "solid" } : {})}
        size={text}
      />
    </At>
  );
}

function Picture(props: Props) {
  const { facts, messages, width, height } = props;
  const { isForChild, isCut } = useEnvironment();
  const { middle, text } = layoutOf(width);
  const hops = facts.hops.filter(({ from, to }) => from !== to);
  const hueOf = ({ kind, to }: Hop) =>
    kind === "host" && to !== facts.players[0]?.id ? "purple" : ARROW_HUES[kind];
  const flights = messages.flatMap((message) => {
    const hop = hops.find(
      ({ from, to, fate }) => fate === "flying" && from === message.from && to === message.to,
    );
    const kind = (facts.carriers.find(({ id }) => id === message.id) ?? hop)?.kind;
    return kind && message.fate === "flying" ? [{ ...message, hue: ARROW_HUES[kind] }] : [];
  });
  const summary = summaryOf(facts, isForChild);
  const stroke = width > 500 ? 4 : 2.5;
  return (
    <g>
      <Scenery
        width={width}
        height={height}
        rx={14}
        fill={isForChild ? SCENERY.hill : SCENERY.night}
      />
      {isForChild ? (
        <>
          <Scenery
            x={8}
            y={8}
            width={width - 16}
            height={height - 16}
            rx={60}
            fill={SCENERY.sand}
          />
          <At x={width / 2} y={middle} scale={width > 500 ? 1 : 0.6} opacity={0.35}>
            <Campfire />
          </At>
        </>
      ) : (
        <Pool y={4} width={width} height={height - 8} />
      )}
      {isCut("n1", "n5") && (
        <Partition path={crackOf([8, middle], [width - 8, middle])} look="crack" thickness={5} />
      )}
      {hops
        .filter(({ fate }) => fate !== "flying")
        .map((hop) => {
          const path = pathOf(hop.from, hop.to, width);
          return (
            <Arrow
              key={`${hop.from} ${hop.to}`}
              {...path}
              hue={hueOf(hop)}
              width={stroke}
              isLost={hop.fate === "lost"}
              progress={hop.fate === "lost" ? 1 - 16 / lengthOf(path) : 1}
            />
          );
        })}
      {flights.map(({ id, from, to, progress, hue }) => {
        const path = pathOf(from, to, width);
        const [x, y] = along(path.from, path.to, progress, path.bend);
        return (
          <g key={id}>
            <Arrow {...path} hue={hue} width={2} isDashed />
            <Envelope x={x} y={y} hue={hue} size={width > 500 ? 26 : 16} />
          </g>
        );
      })}
      {facts.players.map((player) => (
        <Member key={player.id} {...props} player={player} />
      ))}
      {hops.map(({ from, to, kind }, i) => {
        if (kind !== "suspect") return null;
        const path = pathOf(from, to, width);
        const isShort = lengthOf(path) < 70;
        // A number would hide a short arrow, so it goes beside it.
        const [x, y] = along(
          path.from,
          path.to,
          skippedBy(from, to) === 1 ? 0.8 : 0.42,
          path.bend + (isShort ? 16 : 0),
        );
        return <Chip key={to} x={x} y={y} text={String(i + 1)} hue="warning" size={text} />;
      })}
      {summary.map((part, i) => (
        <Chip
          key={i}
          x={width / 2 + 10 * (i - (summary.length - 1) / 2)}
          y={height - (width > 500 ? 25 : 19)}
          anchor={summary.length === 1 ? "middle" : i === 0 ? "end" : "start"}
          {...part}
          look="solid"
          size={width > 500 ? 19 : 13}
        />
      ))}
    </g>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: ({ facts }) =>
    [
      "The players form a circle.",
      ...facts.hops.map(({ from, to, kind, news }) =>
        kind === "host" ? `${from} follows ${to}.` : `From ${from} to ${to}: ${news ?? kind}.`,
      ),
    ].join(" "),
  Picture,
} satisfies Drawing<Table>;
