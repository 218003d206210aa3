/** One player on trial. Each of the others floats in the row of the pool, or stands on the child's blanket, that matches their own list's entry for that player. */
import type { Player, Table } from "../../../protocols/swim/table.ts";
import {
  At,
  Bubble,
  Chip,
  color,
  Explained,
  Head,
  Panel,
  Person,
  SCENERY,
  Scenery,
  Text,
  Timer,
  tint,
  useEnvironment,
  type Drawing,
  type Mood,
  type PictureProps,
} from "../kit/index.ts";
import { HUES, STATUS_NAMES } from "./parts/hues.ts";
import { Mustache } from "./parts/Mustache.tsx";
import { Duck, Pool } from "./parts/Pool.tsx";
import { Room } from "./parts/Room.tsx";
import { FEE } from "./parts/Seat.tsx";
import { truthOf } from "./parts/truth.ts";
import { Tube } from "./parts/Tube.tsx";

const MATS = ["alive", "suspect", "confirm"] as const;
const MOODS = { correct: "happy", wrong: "sad", "not told yet": "neutral" } as const;
const TRUTH_HUES = { correct: "good", wrong: "bad", "not told yet": "gray" } as const;
const CHILD_BELIEFS = { alive: "is awake", suspect: "might be asleep", confirm: "is asleep" };

/** The story is about Bo, unless someone has crashed. */
function trialOf({ players }: Table) {
  const accused = players.find(({ status }) => status === "crashed") ?? players[1]!;
  const jurors = players
    .filter((one) => one !== accused)
    .flatMap(({ id, list }) => {
      const entry = list.find(({ member }) => member === accused.id);
      return entry ? [{ id, entry }] : [];
    });
  return { accused, jurors };
}

function lineOf({ rejoins, incarnation }: Player, isForChild: boolean): string | null {
  if (rejoins > 0) return isForChild ? "Hey, I’m awake!" : `Hi, I’m new.\nHere’s $${FEE}.`;
  return incarnation > 0 ? `I’m alive, #${incarnation}!` : null;
}

function Accused({ player }: { readonly player: Player }) {
  const { isForChild } = useEnvironment();
  const { id, status, rejoins } = player;
  const line = lineOf(player, isForChild);
  return (
    <>
      <Person
        id={id}
        size={70}
        mood={
          rejoins > 0
            ? "sad"
            : status === "up"
              ? "happy"
              : status === "paused"
                ? "worried"
                : "asleep"
        }
      />
      {rejoins > 0 && <Mustache y={-7} scale={1} />}
      {status === "paused" && !isForChild && (
        <rect
          x={-33}
          y={-39}
          width={66}
          height={76}
          rx={9}
          fillOpacity={0.5}
          strokeWidth={2}
          style={{ fill: SCENERY.water, stroke: color("cyan") }}
        />
      )}
      <Text x={-44} anchor="end" text={id} size={17} />
      {status !== "up" && (
        <Chip
          x={44}
          anchor="start"
          text={status === "paused" ? "frozen" : "crashed"}
          look="solid"
          size={13}
        />
      )}
      {line && (
        <Bubble
          x={36}
          y={-6}
          side="right"
          text={line}
          hue={rejoins > 0 ? "bad" : "good"}
          size={13}
        />
      )}
    </>
  );
}

/** Draws the floating rope between two rows of the pool. */
function Rope({ width }: { readonly width: number }) {
  const d = `M-4 -2 H${width + 4}`;
  return (
    <g strokeWidth={5}>
      <path d={d} strokeWidth={1.5} style={{ stroke: color("gray") }} />
      <path d={d} strokeDasharray="5 19" style={{ stroke: color("blue") }} />
      <path d={d} strokeDasharray="5 19" strokeDashoffset={12} style={{ stroke: SCENERY.sun }} />
    </g>
  );
}

type Juror = ReturnType<typeof trialOf>["jurors"][number];

/** Stacks the mats between `top` and `bottom`. An empty mat shrinks to its heading. */
function layOutMats(jurors: readonly Juror[], top: number, bottom: number, heading: number) {
  const occupied = MATS.filter((status) => jurors.some(({ entry }) => entry.status === status));
  const room = (bottom - top - MATS.length * heading) / Math.max(1, occupied.length);
  const mats = MATS.map((status, i) => ({
    status,
    y: top + i * heading + room * occupied.filter((one) => MATS.indexOf(one) < i).length,
    isEmpty: !occupied.includes(status),
  }));
  return { mats, room };
}

function Picture({ facts, width, height, time }: PictureProps<Table>) {
  const { isForChild } = useEnvironment();
  const { accused, jurors } = trialOf(facts);
  const [top, heading, size, zoom] = width > 500 ? [152, 36, 19, 1.55] : [96, 27, 13, 1];
  const { mats, room } = layOutMats(jurors, top, height - 16, heading);
  const pitch = (width - 52) / jurors.length;
  const body = isForChild ? Math.min(1.1 * pitch, room - 18) : Math.min(0.86 * pitch, room - 27);
  const isNew = accused.rejoins > 0 && !isForChild;
  const beliefs = isForChild ? CHILD_BELIEFS : STATUS_NAMES;
  const checked = mats.map((mat) => {
    const truth = mat.isEmpty ? null : truthOf(mat.status, accused);
    // Taking a player back after kicking them out is no success.
    const isPlain = mat.isEmpty || accused.rejoins > 0;
    const hue = truth ? TRUTH_HUES[truth] : isPlain ? "gray" : HUES[mat.status];
    // No one is glad that a friend crashed.
    const mood: Mood =
      truth === "correct" && mat.status === "confirm" && !isForChild
        ? "neutral"
        : truth
          ? MOODS[truth]
          : "waiting";
    return { ...mat, hue, mood, note: truth ? ` (${truth})` : "" };
  });
  const isOut = accused.rejoins === 0 && jurors.some(({ entry }) => entry.status === "confirm");
  return (
    <>
      {isForChild ? (
        <Room width={width} height={height} />
      ) : (
        <>
          <Scenery width={width} height={height} rx={14} fill={SCENERY.sand} />
          <Pool y={top - 10} width={width} height={height - top + 6} />
          {width > 500 && (
            <At x={width - 84} y={top / 2 + 8} scale={1.7}>
              <Duck status={accused.status} />
            </At>
          )}
          {isOut && (
            <At x={0.16 * width} y={top / 2 - 4} rotate={-10}>
              <Chip text="OUT" hue="bad" look="solid" size={1.7 * size} />
            </At>
          )}
        </>
      )}
      <At x={width / 2} y={top / 2 + (isForChild ? 6 : -4)} scale={zoom}>
        <Accused player={accused} />
      </At>
      {checked.map(({ status, y, isEmpty, hue, note }) => (
        <g key={status} transform={`translate(20 ${y})`}>
          {!isForChild && status !== MATS[0] && <Rope width={width - 40} />}
          {isForChild ? (
            <g opacity={isEmpty ? 0.4 : 1}>
              <Panel
                x={0}
                y={0}
                width={width - 40}
                height={heading - 4 + (isEmpty ? 0 : room)}
                hue={hue}
              />
            </g>
          ) : (
            !isEmpty &&
            hue !== "gray" && (
              <rect
                x={-3}
                y={2}
                width={width - 34}
                height={heading - 7 + room}
                rx={8}
                opacity={0.6}
                style={{ fill: tint(hue, 0.25) }}
              />
            )
          )}
          <Text
            x={12}
            y={heading / 2 - 2}
            anchor="start"
            size={size}
            hue={hue}
            text={`They say: ${isNew && status === "alive" ? "New " : ""}${accused.id} ${beliefs[status]}${note}`}
          />
        </g>
      ))}
      {isNew && jurors.every(({ entry }) => entry.isNew) && (
        <At x={0.47 * width} y={mats.at(-1)!.y + heading / 2 - 2}>
          <Head id={accused.id} size={0.7 * heading} mood="asleep" />
          <Text
            x={1.2 * size}
            anchor="start"
            text="Old identity: out for good"
            size={size}
            hue="bad"
          />
        </At>
      )}
      {jurors.map(({ id, entry: { status, due } }, i) => (
        <At
          key={id}
          x={26 + (i + 0.5) * pitch}
          y={mats[MATS.indexOf(status)]!.y + heading + room / 2 - 15}
        >
          <Person id={id} size={body} mood={checked[MATS.indexOf(status)]!.mood} />
          {!isForChild && <Tube size={body} />}
          <Text y={(isForChild ? 0.5 : 0.6) * body + 9} text={id} size={13} />
          {due !== null && (
            <Explained
              as="Suspicion timeout: time left for the suspect to object"
              forChild="Stopwatch: time left for a quiet friend to speak up"
            >
              <Timer
                x={0.35 * pitch}
                y={(isForChild ? 0.2 : -0.08) * body}
                size={(isForChild ? 0.36 : 0.32) * pitch}
                left={(due - time) / facts.timeout}
              />
            </Explained>
          )}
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
    trialOf(facts)
      .jurors.map(
        ({ id, entry }) => `${id} lists ${entry.member} as ${STATUS_NAMES[entry.status]}.`,
      )
      .join(" "),
  Picture,
} satisfies Drawing<Table>;
