/** One player on trial. Each of the others stands on the mat that matches their own list's entry for that player. */
import type { Player, Table } from "../../../protocols/swim/table.ts";
import {
  At,
  Bubble,
  Chip,
  color,
  Explained,
  Head,
  Mark,
  Panel,
  Person,
  SCENERY,
  Text,
  Timer,
  useEnvironment,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { HUES, STATUS_NAMES } from "./parts/hues.ts";
import { Mustache } from "./parts/Mustache.tsx";
import { Room } from "./parts/Room.tsx";
import { FEE } from "./parts/Seat.tsx";

const MATS = ["alive", "suspect", "confirm"] as const;
const MOODS = { alive: "happy", suspect: "neutral", confirm: "sad" } as const;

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
  if (rejoins > 0) return isForChild ? "I’m right here!" : `Hi, I’m new.\nHere’s $${FEE}.`;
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
        mood={status === "up" ? "happy" : status === "paused" ? "worried" : "asleep"}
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
      {line && <Bubble x={36} y={-6} side="right" text={line} size={13} />}
    </>
  );
}

function Picture({ facts, width, height, time }: PictureProps<Table>) {
  const { isForChild } = useEnvironment();
  const { accused, jurors } = trialOf(facts);
  const [top, head, size, columns, zoom] = width > 500 ? [168, 44, 19, 3, 1.6] : [96, 25, 13, 2, 1];
  const pitch = (width - 32) / MATS.length;
  const row = (height - top - 22 - 2 * size) / Math.ceil(jurors.length / columns);
  const isNew = accused.rejoins > 0 && !isForChild;
  return (
    <>
      <Room width={width} height={height} />
      <At x={width / 2} y={top / 2 + 6} scale={zoom}>
        <Accused player={accused} />
      </At>
      {MATS.map((status, i) => (
        <At key={status} x={16 + i * pitch} y={top}>
          <Panel x={3} y={0} width={pitch - 6} height={height - top - 20} hue={HUES[status]} />
          <Text
            x={pitch / 2}
            y={size}
            size={size}
            hue={HUES[status]}
            text={`${isNew && status === "alive" ? "New " : ""}${accused.id} ${STATUS_NAMES[status]}`}
          />
        </At>
      ))}
      {isNew && jurors.every(({ entry }) => entry.isNew) && (
        <At x={16 + 2.5 * pitch} y={(top + height) / 2 - 14}>
          <At opacity={0.55}>
            <Head id={accused.id} size={2 * head} mood="asleep" />
          </At>
          <Mark kind="cross" x={0.7 * head} y={0.6 * head} size={0.8 * head} />
          <Text y={head + 28} text={"Old identity:\nout for good"} size={size} hue="bad" />
        </At>
      )}
      {jurors.map(({ id, entry: { status, due } }, i) => (
        <At
          key={id}
          x={20 + MATS.indexOf(status) * pitch + (((i % columns) + 0.45) * (pitch - 12)) / columns}
          y={top + 2 * size + head / 2 + Math.floor(i / columns) * row}
        >
          <Head id={id} size={head} mood={MOODS[status]} />
          <Text y={head / 2 + 10} text={id} size={13} weight={500} />
          {due !== null && (
            <Explained
              as="Suspicion timeout: time left for the suspect to object"
              forChild="Stopwatch: time left for a quiet friend to speak up"
            >
              <Timer
                x={0.65 * head}
                y={0.15 * head}
                size={0.6 * head}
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
