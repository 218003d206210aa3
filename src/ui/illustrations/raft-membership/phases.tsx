/** Draws the timeline of joint consensus (Figure 11 of the Raft paper) as a bridge that the leader crosses. */
import type { Phase } from "../../../lessons/raft-membership/illustrations.ts";
import {
  Arrow,
  At,
  Bubble,
  color,
  Crown,
  EDGE,
  Emblem,
  FAINT,
  SCENERY,
  Scenery,
  Text,
  tint,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { hueOfList, List } from "./parts/List.tsx";
import { Body } from "./parts/Robot.tsx";
import { Voter } from "./parts/Voter.tsx";

/** Where the river begins and ends, as fractions of the width. */
const [WEST, EAST] = [0.385, 0.615];

/** The milestones, and their places as fractions of the width. */
const MILESTONES = [
  ["joint entry\nappended", 0.14],
  ["joint entry\ncommitted", WEST],
  ["new list\nappended", EAST],
  ["new list\ncommitted", 0.86],
] as const;

/** How far along the timeline each phase is. The leader appends the new list as soon as it learns that the joint entry is committed. */
const PLACES = { old: 0.05, joint: 0.315, stored: 0.5, switching: 0.675, done: 0.95 };

/** The picture's height before scaling, and the y coordinates of the banks, the paper below them, and the axis. */
const [HEIGHT, GROUND, PAPER, AXIS] = [330, 160, 258, 275];

/** The lists in 5-both-majorities.txt. */
const [OLD, NEW, LEADER] = [["n1", "n2", "n3"], ["n3", "n4", "n5"], "n3"];

/** Each list has a bank, on which it can decide alone. */
const BANKS = [
  {
    name: "old list: C_old",
    voters: OLD,
    seats: [0.065, 0.19],
    from: 0,
    phases: ["old", "joint"],
    wait: "We can’t decide\nalone anymore.",
  },
  {
    name: "new list: C_new",
    voters: NEW,
    seats: [0.795, 0.915],
    from: EAST,
    phases: ["switching", "done"],
    wait: "We can’t decide\nalone yet.",
  },
] as const;

/** Draws a wooden bridge with a padlock for each list. The origin is the middle of its deck. */
function Bridge({ half }: { readonly half: number }) {
  return (
    <>
      <g strokeWidth={2} style={{ fill: SCENERY.wood, stroke: EDGE }}>
        {[-1, -0.5, 0, 0.5, 1].map((post) => (
          <rect key={post} x={post * (half - 4) - 3} y={-26} width={6} height={28} rx={2} />
        ))}
        <rect x={-half} y={-21} width={2 * half} height={6} rx={2} />
        <path d={`M${-half} 0 H${half} V30 Q0 -8 ${-half} 30 Z`} />
      </g>
      {[-13, 13].map((x) => (
        <Emblem key={x} name="locked" x={x} y={20} size={28} />
      ))}
      <Text y={44} text="C_old,new" size={13} weight={500} />
      <Text y={74} text={"both lists\nneeded"} size={15} />
    </>
  );
}

function Picture({ facts: { phase }, width: fullWidth, height }: PictureProps<Phase>) {
  const scale = height / HEIGHT;
  const width = fullWidth / scale;
  const size = 0.1 * width;
  const place = PLACES[phase];
  const [oldFill, newFill] = [tint(hueOfList(OLD), 0.45), tint(hueOfList(NEW), 0.45)];
  return (
    <g transform={`scale(${scale})`}>
      <Scenery width={width} height={PAPER} rx={8} fill={SCENERY.sky} />
      <Scenery y={GROUND + 32} width={width} height={PAPER - GROUND - 32} fill={SCENERY.water} />
      {BANKS.map(({ name, voters, seats, from, phases, wait }) => {
        const canDecide = phases.some((one) => one === phase);
        return (
          <g key={name}>
            <Scenery
              x={from * width}
              y={GROUND}
              width={WEST * width}
              height={PAPER - GROUND}
              fill={SCENERY.grass}
            />
            {voters
              .filter((id) => id !== LEADER)
              .map((id, i) => (
                <At key={id} x={seats[i]! * width} y={GROUND - size}>
                  <Voter
                    id={id}
                    hue={hueOfList(voters)}
                    size={size}
                    expression={canDecide ? "glad" : "calm"}
                    isRaised={canDecide}
                  />
                </At>
              ))}
            <At x={(from + WEST / 2) * width} y={GROUND}>
              <Bubble
                y={-1.45 * size}
                text={canDecide ? "We can decide\nalone!" : wait}
                hue={canDecide ? "good" : "gray"}
                size={15}
              />
              <Text y={30} text={name} size={16} />
              <At y={62}>
                <List voters={voters} width={90} isCommitted={voters === OLD || phase === "done"} />
              </At>
            </At>
          </g>
        );
      })}
      <At x={width / 2} y={GROUND}>
        <Bridge half={((EAST - WEST) * width) / 2} />
      </At>
      <At x={Math.min(PLACES.switching, Math.max(PLACES.joint, place)) * width} y={GROUND - size}>
        <At scale={size / 84}>
          <Body
            id={LEADER}
            fill={phase === "old" ? oldFill : newFill}
            leftFill={place < EAST ? oldFill : undefined}
            expression="glad"
            isRaised={false}
          />
        </At>
        <Text y={0.735 * size} text={LEADER} size={Math.max(13, 0.27 * size)} />
        <Crown y={-0.14 * size} size={0.6 * size} />
      </At>
      <Scenery y={PAPER} width={width} height={HEIGHT - PAPER} fill={SCENERY.paper} />
      <Arrow from={[6, AXIS]} to={[width - 6, AXIS]} />
      <path d={`M6 ${AXIS} H${place * width}`} strokeWidth={5} style={{ stroke: color("good") }} />
      {MILESTONES.map(([text, at]) => (
        <At key={text} x={at * width} y={AXIS}>
          <circle r={8} style={{ fill: at < place ? color("good") : FAINT }} />
          <Text y={30} text={text} size={14} />
        </At>
      ))}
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
