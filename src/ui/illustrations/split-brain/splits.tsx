/** Six servers that need a primary. The learner sets the quorum, and then tests it by moving a partition. */
import {
  At,
  Chip,
  color,
  Emblem,
  ExampleTag,
  Machine,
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
import { Throne } from "./parts/Throne.tsx";

const SERVERS = ["A", "B", "C", "D", "E", "F"];
const COUNT = SERVERS.length;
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
  const quorum = useDial("Quorum", [2, 3, 4, 5, 6], 2);
  const [pitch, size] = [(width - 24) / COUNT, width > 500 ? 20 : 14];
  const xOf = (servers: number) => 12 + pitch * servers;
  const sides = [
    { first: 0, votes: cut.value },
    { first: cut.value, votes: COUNT - cut.value },
  ];
  const crowns = sides.filter(({ votes }) => votes >= quorum.value).length;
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
              y={0.4 * height}
              width={votes * pitch - 6}
              height={0.3 * height}
              hue={wins ? "orange" : "gray"}
            />
            <At y={0.26 * height} scale={height / 450}>
              {wins ? (
                <Throne isAbandoned={false} />
              ) : (
                <Emblem name="person-shrugging" y={20} size={64} />
              )}
            </At>
            <Text y={0.655 * height} text={votes === 1 ? "1 vote" : `${votes} votes`} size={size} />
          </At>
        );
      })}
      {SERVERS.map((id, i) => (
        <Machine
          key={id}
          id={id}
          x={xOf(i + 0.5)}
          y={0.52 * height}
          width={0.7 * pitch}
          height={0.17 * height}
        >
          <Emblem name="raised-hand" size={1.6 * size} />
        </Machine>
      ))}
      <path
        d={`M${xOf(cut.value)} ${0.11 * height} V${0.73 * height}`}
        strokeWidth={4}
        strokeDasharray="9 7"
        style={{ stroke: color("bad") }}
      />
      <Text
        x={16}
        y={0.8 * height}
        anchor="start"
        text={`Quorum: ${quorum.value} of ${COUNT}`}
        size={size + 2}
        hue="blue"
      />
      <g aria-live="polite">
        <Chip
          x={width / 2}
          y={0.92 * height}
          {...verdictOf(quorum.value, crowns)}
          look="solid"
          size={size}
        />
      </g>
      <Cheer when={quorum.value === MAJORITY} />
      <Thumb dial={cut} at={(servers) => [xOf(servers), 0.3 * height]} isBare />
      <Thumb dial={quorum} at={(votes) => [width * (0.2 + 0.12 * votes), 0.8 * height]} />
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
