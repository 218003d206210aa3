/** Draws the timeline of joint consensus (Figure 11 of the Raft paper), and where the leader is on it. */
import type { Phase } from "../../../lessons/raft-membership/illustrations.ts";
import {
  Arrow,
  At,
  Chip,
  color,
  Crown,
  FAINT,
  Text,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";

/** The milestones, and their places as fractions of the width. */
const MILESTONES = [
  ["both lists\nappended", 0.14],
  ["both lists\ncommitted", 0.39],
  ["new list\nappended", 0.61],
  ["new list\ncommitted", 0.86],
] as const;

/** Where the leader is in each phase. It appends the new list as soon as it learns that the joint entry is committed. */
const PLACES = { old: 0.05, joint: 0.265, stored: 0.5, switching: 0.735, done: 0.93 };

function Picture({ facts: { phase }, width, height }: PictureProps<Phase>) {
  const axis = height - 50;
  const [oldEnds, newBegins] = [MILESTONES[1][1] * width, MILESTONES[2][1] * width];
  return (
    <>
      <Chip
        x={oldEnds}
        y={26}
        anchor="end"
        width={oldEnds - 4}
        text={"old list can\ndecide alone"}
        hue="blue"
      />
      <Chip
        x={newBegins}
        y={26}
        anchor="start"
        width={width - newBegins - 4}
        text={"new list can\ndecide alone"}
        hue="purple"
      />
      <Text x={width / 2} y={26} text={"both\nneeded"} hue="good" size={13} />
      <path
        d={`M${oldEnds} 48 V${axis} M${newBegins} 48 V${axis}`}
        strokeWidth={2}
        strokeDasharray="4 4"
        style={{ stroke: FAINT }}
      />
      <Arrow from={[4, axis]} to={[width - 4, axis]} />
      {MILESTONES.map(([text, place]) => (
        <At key={text} x={place * width} y={axis}>
          <circle r={7} style={{ fill: place < PLACES[phase] ? color("good") : FAINT }} />
          <Text y={27} text={text} size={13} />
        </At>
      ))}
      <Crown x={PLACES[phase] * width} y={axis - 15} />
    </>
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
    [360, 170],
    [360, 140],
  ],
  describe: ({ facts }) => WORDS[facts.phase],
  Picture,
} satisfies Drawing<Phase>;
