/** Six servers that need a primary. The learner sets the quorum, and then tests it by moving a partition. */
import {
  At,
  Bubble,
  Chip,
  color,
  Emblem,
  ExampleTag,
  Panel,
  SCENERY,
  Scenery,
  Text,
  type Drawing,
  type Hue,
  type PictureProps,
} from "../kit/index.ts";
import { Cheer } from "../kit/Cheer.tsx";
import { Thumb } from "../kit/Thumb.tsx";
import { useDial } from "../kit/use-dial.ts";
import { MiniServer } from "./parts/MiniServer.tsx";

const SERVERS = ["A", "B", "C", "D", "E", "F"];
const COUNT = SERVERS.length;
const QUORUMS = [2, 3, 4, 5, 6];
const MAJORITY = COUNT / 2 + 1;

function verdictOf(quorum: number, crowns: number): { text: string; hue: Hue } {
  if (crowns === 2) return { text: "Split brain! Both sides have a quorum.", hue: "bad" };
  if (quorum < MAJORITY) return { text: "One crown, but try moving the partition.", hue: "gray" };
  if (quorum === MAJORITY && crowns === 0)
    return { text: "That’s it! In a tie, neither side wins.", hue: "good" };
  return quorum === MAJORITY
    ? { text: `That’s it! Only one side can have ${quorum} of ${COUNT}.`, hue: "good" }
    : { text: `Safe, but losing ${COUNT - quorum + 1} blocks every election.`, hue: "warning" };
}

function Picture({ width, height }: PictureProps<object>) {
  const cut = useDial("Servers on the left", [1, 2, 3, 4, 5], 1);
  const quorum = useDial("Quorum", QUORUMS, 2);
  const [pitch, size] = [(width - 24) / COUNT, width > 500 ? 20 : 14];
  const xOf = (servers: number) => 12 + pitch * servers;
  const sides = [
    { first: 0, votes: cut.value, candidate: 0 },
    { first: cut.value, votes: COUNT - cut.value, candidate: COUNT - 1 },
  ];
  const winners = sides
    .filter(({ votes }) => votes >= quorum.value)
    .map(({ candidate }) => candidate);
  const stopOf = (votes: number) => width * (0.2 + 0.12 * votes);
  return (
    <>
      <Scenery width={width} height={height} rx={12} fill={SCENERY.wall} />
      <ExampleTag x={width - 8} y={18} anchor="end" size={13} />
      {sides.map(({ first, votes }, i) => {
        const wins = votes >= quorum.value;
        return (
          <At key={i} x={xOf(first + votes / 2)}>
            <Panel
              x={3 - (votes * pitch) / 2}
              y={0.29 * height}
              width={votes * pitch - 6}
              height={0.39 * height}
              hue={wins ? "orange" : "gray"}
            />
            {!wins && <Emblem name="person-shrugging" y={0.23 * height} size={0.55 * pitch} />}
            <Text y={0.63 * height} text={votes === 1 ? "1 vote" : `${votes} votes`} size={size} />
          </At>
        );
      })}
      {SERVERS.map((id, i) => (
        <MiniServer
          key={id}
          name={id}
          x={xOf(i + 0.5)}
          y={0.48 * height}
          width={0.72 * pitch}
          status={winners.includes(i) ? "primary" : "standby"}
          emblem="raised-hand"
        />
      ))}
      {winners.map((i) => (
        <Bubble
          key={i}
          x={xOf(i + 0.5)}
          y={0.28 * height}
          text={"I’m in\ncharge!"}
          hue={winners.length > 1 ? "bad" : undefined}
          size={size}
        />
      ))}
      {QUORUMS.map((votes) => (
        <Text
          key={votes}
          x={stopOf(votes)}
          y={0.77 * height + 24}
          text={String(votes)}
          hue={votes === quorum.value ? "blue" : "gray"}
          size={size}
        />
      ))}
      <path
        d={`M${xOf(cut.value)} ${0.11 * height} V${0.7 * height}`}
        strokeWidth={4}
        strokeDasharray="9 7"
        style={{ stroke: color("bad") }}
      />
      <Text
        x={16}
        y={0.77 * height}
        anchor="start"
        text={`Quorum: ${quorum.value} of ${COUNT}`}
        size={size + 2}
        hue="blue"
      />
      <g aria-live="polite">
        <Chip
          x={width / 2}
          y={0.93 * height}
          {...verdictOf(quorum.value, winners.length)}
          look="solid"
          size={size}
        />
      </g>
      <Cheer when={quorum.value === MAJORITY} />
      <Thumb dial={cut} at={(servers) => [xOf(servers), 0.2 * height]} isBare />
      <Thumb dial={quorum} at={(votes) => [stopOf(votes), 0.77 * height]} />
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: () =>
    "A partition splits six servers into two sides. Each side elects a primary if it has a quorum of votes.",
  Picture,
} satisfies Drawing<object>;
