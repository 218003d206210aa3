/** Draws the timeline of joint consensus (Figure 11 of the Raft paper), and where the leader is on it. */
import type { Phase } from "../../../lessons/raft-membership/illustrations.ts";
import {
  Arrow,
  At,
  color,
  Crown,
  Emblem,
  FAINT,
  Panel,
  SCENERY,
  Scenery,
  Text,
  tint,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { hueOfList } from "./parts/List.tsx";
import { Voter } from "./parts/Voter.tsx";

/** The milestones, and their places as fractions of the width. */
const MILESTONES = [
  ["joint entry\nappended", 0.14],
  ["joint entry\ncommitted", 0.39],
  ["new list\nappended", 0.61],
  ["new list\ncommitted", 0.86],
] as const;

/** Where the leader is in each phase. It appends the new list as soon as it learns that the joint entry is committed. */
const PLACES = { old: 0.05, joint: 0.265, stored: 0.5, switching: 0.735, done: 0.93 };

/** The picture's height before scaling, and the y coordinate of its axis. */
const [HEIGHT, AXIS] = [330, 268];

/** The lists in 5-both-majorities.txt, and when each one can decide alone. */
const REIGNS = [
  {
    name: "old list",
    symbol: "C_old",
    phases: ["old", "joint"],
    voters: ["n1", "n2", "n3"],
    from: 0.02,
    to: MILESTONES[1][1],
  },
  {
    name: "new list",
    symbol: "C_new",
    phases: ["switching", "done"],
    voters: ["n3", "n4", "n5"],
    from: MILESTONES[2][1],
    to: 0.98,
  },
] as const;

interface CrewProps {
  readonly voters: readonly string[];
  readonly width: number;
  readonly canDecide: boolean;
}

/** Draws a list's voters, who raise their hands while they can decide alone. */
function Crew({ voters, width, canDecide }: CrewProps) {
  const pitch = (width - 16) / voters.length;
  return voters.map((id, i) => (
    <At key={id} x={(i - 1) * pitch} y={-0.4 * pitch}>
      <Voter
        id={id}
        hue={hueOfList(voters)}
        size={0.8 * pitch}
        expression={canDecide ? "glad" : "calm"}
        isRaised={canDecide}
      />
    </At>
  ));
}

function Picture({ facts: { phase }, width: fullWidth, height }: PictureProps<Phase>) {
  const scale = height / HEIGHT;
  const width = fullWidth / scale;
  return (
    <g transform={`scale(${scale})`}>
      <Scenery width={width} height={HEIGHT} rx={8} fill={SCENERY.paper} />
      <rect
        x={REIGNS[0].to * width}
        y={24}
        width={(REIGNS[1].from - REIGNS[0].to) * width}
        height={AXIS - 24}
        style={{ fill: tint("good", 0.25) }}
      />
      {[-17, 17].map((x) => (
        <Emblem key={x} name="locked" x={width / 2 + x} y={120} size={38} />
      ))}
      <Text x={width / 2} y={74} text="C_old,new" size={14} weight={500} />
      <Text x={width / 2} y={188} text={"both lists\nneeded"} size={16} />
      {REIGNS.map(({ name, symbol, phases, voters, from, to }) => (
        <g key={name}>
          <Panel
            x={from * width}
            y={24}
            width={(to - from) * width}
            height={200}
            hue={hueOfList(voters)}
          />
          <At x={((from + to) / 2) * width} y={120}>
            <Text y={-72} text={name} size={24} hue={hueOfList(voters)} />
            <Text y={-46} text={symbol} size={14} weight={500} />
            <Crew
              voters={voters}
              width={(to - from) * width}
              canDecide={phases.some((one) => one === phase)}
            />
            <Text y={68} text={"can decide\nalone"} size={16} />
          </At>
        </g>
      ))}
      <Arrow from={[6, AXIS]} to={[width - 6, AXIS]} />
      {MILESTONES.map(([text, place]) => (
        <At key={text} x={place * width} y={AXIS}>
          <circle r={8} style={{ fill: place < PLACES[phase] ? color("good") : FAINT }} />
          <Text y={32} text={text} size={14} />
        </At>
      ))}
      <Crown x={PLACES[phase] * width} y={AXIS - 22} size={40} />
    </g>
  );
}

const WORDS = {
  old: "The leader uses the old list.",
  joint: "The leader has appended both lists.",
  stored: "A majority of each list has stored both lists.",
  switching: "Both lists are committed, and the leader has appended the new one.",
  done: "The new list is committed.",
};

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: ({ facts }) => WORDS[facts.phase],
  Picture,
} satisfies Drawing<Phase>;
