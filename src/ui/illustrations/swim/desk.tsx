/** The four-player game from Cleo's desk: her membership list, and the messages between the players. */
import type { Player, Table } from "../../../protocols/swim/table.ts";
import {
  At,
  Bubble,
  Chip,
  Clickable,
  EDGE,
  Link,
  Panel,
  Person,
  SCENERY,
  Scenery,
  useEnvironment,
  type Drawing,
  type PictureProps,
  type Point,
} from "../kit/index.ts";
import { STATUS_NAMES } from "./parts/hues.ts";
import { Messages, type Path } from "./parts/Messages.tsx";
import { Roster } from "./parts/Roster.tsx";
import { FEE } from "./parts/Seat.tsx";
import { Verdicts } from "./parts/Verdicts.tsx";

const CLEO = "n3";

const COMPLAINTS: Readonly<Record<string, string>> = {
  [CLEO]: "But I kept saying\nthat I’m alive!",
  n4: "I only blinked!",
};

const WIDE = { columns: [298, 654], rows: [92, 276], size: 84, desk: 360 } as const;
const NARROW = { columns: [40, 330], rows: [140, 238], size: 42, desk: 282 } as const;

/** Returns what has gone wrong for a player, if anything. */
function problemOf({ id, status, rejoins }: Player, { players }: Table) {
  if (status === "crashed") return { text: "crashed", hue: "gray", mood: "asleep" } as const;
  if (rejoins > 0) return { text: `−$${FEE * rejoins}`, hue: "bad", mood: "sad" } as const;
  if (players.some(({ list }) => list.some((one) => one.member === id && one.status === "confirm")))
    return { text: "out", hue: "bad", mood: "sad" } as const;
  return status === "paused" ? ({ text: "frozen", hue: "cyan", mood: "worried" } as const) : null;
}

/** Returns what a player says about the outcome of a decision, if anything. */
function remarkOf({ id, status, rejoins, incarnation, list }: Player, { players }: Table) {
  if (status !== "up") return null;
  if (rejoins > 0) return COMPLAINTS[id] ?? "I was right here!\nI want a refund.";
  if (incarnation > 0) return `I’m alive, #${incarnation}!\nNice try, everyone.`;
  if (
    players.some((other) => other.list.some((one) => one.member === id && one.status === "suspect"))
  )
    return "Sorry, I lagged.\nWhat did I miss?";
  const gone = players.find(
    (other, i) => other.status === "crashed" && list[i]?.status === "confirm",
  );
  return gone && id === CLEO ? `Good game, ${gone.id}.\nLet’s play on.` : null;
}

function Picture(props: PictureProps<Table>) {
  const { facts, width, height, time, deciding } = props;
  const { isCutEitherWay } = useEnvironment();
  const isWide = width > 500;
  const { columns, rows, size, desk } = isWide ? WIDE : NARROW;
  const ids = facts.players.map(({ id }) => id);
  const placeOf = (id: string, inset = 0): Point => [
    ids.indexOf(id) % 2 === 0 ? columns[0] + inset : columns[1] - inset,
    ids.indexOf(id) < 2 ? rows[0] : rows[1],
  ];
  const pathOf = (from: string, to: string): Path => ({
    from: placeOf(from, 50),
    to: placeOf(to, 50),
    // Amy's messages to Cleo curve inward, so that their labels clear both players.
    bend: from === "n1" && to === CLEO ? 72 : isWide ? 16 : 6,
  });
  // The players speak only while no probe needs the space between them.
  const isQuiet =
    deciding === null &&
    facts.hops.length === 2 &&
    facts.hops.every(({ fate }) => fate === "arrived");
  const speaker = isQuiet ? facts.players.find((player) => remarkOf(player, facts)) : undefined;
  const cleo = facts.players.find(({ id }) => id === CLEO);
  return (
    <>
      <Scenery width={width} height={height} fill={SCENERY.night} />
      <Scenery y={desk} width={width} height={height - desk} fill={SCENERY.wood} />
      <path d={`M0 ${desk} H${width}`} strokeWidth={2} style={{ stroke: EDGE }} />
      {isWide && <Panel x={244} y={14} width={464} height={332} />}
      {cleo && <Roster player={cleo} isWide={isWide} time={time} timeout={facts.timeout} />}
      {ids.flatMap((a, i) =>
        ids.slice(i + 1).map((b) => {
          const { from, to } = pathOf(a, b);
          return (
            deciding === null &&
            isCutEitherWay(a, b) && <Link key={a + b} a={a} b={b} from={from} to={to} />
          );
        }),
      )}
      {facts.players.map((player) => {
        const { id, awaits } = player;
        const [x, y] = placeOf(id);
        const problem = deciding === null ? problemOf(player, facts) : null;
        const isWaiting = id === CLEO && awaits !== null;
        return (
          <At key={id} x={x} y={y}>
            <Clickable
              subject={{ type: "node", id }}
              x={-size / 2 - 4}
              y={-size / 2 - 6}
              width={size + 8}
              height={size + 28}
            >
              <Person
                id={id}
                size={size}
                mood={
                  problem?.mood ??
                  (isWaiting ? "worried" : player === speaker ? "happy" : "neutral")
                }
              />
              <Chip
                y={size / 2 + 7}
                text={id === CLEO ? "You" : id}
                hue={id === CLEO ? "blue" : "gray"}
                look={id === CLEO ? "solid" : "soft"}
                size={isWide ? 16 : 13}
              />
            </Clickable>
            {player === speaker && (
              <Bubble
                x={x === columns[0] ? 72 : -56}
                y={-8}
                side={x === columns[0] ? "right" : "left"}
                text={remarkOf(player, facts) ?? ""}
                size={isWide ? 24 : 15}
              />
            )}
            {problem && (
              <Chip
                y={-0.6 * size - 10}
                text={problem.text}
                hue={problem.hue}
                look="solid"
                size={isWide ? 17 : 13}
              />
            )}
          </At>
        );
      })}
      <g pointerEvents="none">
        <Messages {...props} pathOf={pathOf} />
      </g>
      <At x={isWide ? 456 : width / 2} y={(desk + height) / 2}>
        <Verdicts isNarrow={!isWide} />
      </At>
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: ({ facts }) =>
    [
      "This is your membership list.",
      ...(facts.players.find(({ id }) => id === CLEO)?.list ?? []).map(
        ({ member, status, incarnation }) => `${member}: ${STATUS_NAMES[status]}, #${incarnation}.`,
      ),
    ].join(" "),
  Picture,
} satisfies Drawing<Table>;
