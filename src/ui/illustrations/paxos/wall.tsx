/** One acceptor's promise as a wall around it. Each proposer throws from the height of its ballot, so a lower one hits the wall. */
import type { Factory, Proposer } from "../../../protocols/paxos/factory.ts";
import {
  Arrow,
  At,
  Chip,
  EDGE,
  Emblem,
  Envelope,
  Explained,
  hueOf,
  Machine,
  Person,
  SCENERY,
  Scenery,
  Text,
  tint,
  useEnvironment,
  type Drawing,
  type PictureProps,
  type Traveler,
} from "../kit/index.ts";
import { Bricks } from "./parts/Bricks.tsx";
import { Sign } from "./parts/Cast.tsx";
import { Fruit } from "./parts/Fruit.tsx";

/** The picture has room for this many of the highest ballots. */
const LEVELS = 3;

/** A ballot raises a tower or the wall by one `unit`. The wall's outer face is at `reach` from the center. */
const WIDE = { unit: 78, person: 88, side: 72, reach: 128, brick: 60, size: 19 };
const NARROW = { unit: 62, person: 56, side: 33, reach: 62, brick: 26, size: 13 };

const SPLAT =
  "M22 -34 q-10 -10 -12 8 q-22 -14 -16 6 q-28 0 -12 16 q-20 16 4 20 q-4 22 16 12 q6 26 12 6 q6 14 8 0 Z";

interface ThrowerProps {
  readonly proposer: Proposer;
  readonly level: number;
  /** This is -1 on the left and 1 on the right. */
  readonly sign: number;
  readonly promised: number;
  /** This is the proposer's latest message to the acceptor. */
  readonly letter: Traveler | undefined;
  readonly width: number;
}

/** Draws a proposer on a tower of crates, and its message. The origin is the middle of the floor. */
function Thrower({ proposer, level, sign, promised, letter, width }: ThrowerProps) {
  const { isForChild } = useEnvironment();
  const { id, ballot, proposal, state } = proposer;
  const { unit, person, side, reach, size } = width > 500 ? WIDE : NARROW;
  const [home, y] = [sign * (width / 2 - side), -level * unit - person / 2];
  const fruit = letter?.label.startsWith("accept") ? proposal : null;
  const isLow = ballot > 0 && ballot < promised;
  const isRejected = isLow && fruit !== null && letter?.fate === "arrived";
  // A fruit that got in is on the slate, and an overridden “prepare” no longer matters.
  const isShown = fruit === null ? !isLow : isLow || letter?.fate === "flying";
  const scale = person / 68;
  const start = home - sign * 0.75 * person;
  const end = isLow ? sign * (reach + 22 * scale) : 0;
  const x = start + (letter?.progress ?? 0) * (end - start);
  const wordsOf = () => {
    if (isRejected) return { text: "Too low!", hue: "bad", look: "solid" } as const;
    if (state === "done") return { text: `It’s ${proposal}!`, hue: "good" } as const;
    if (isForChild) return null;
    if (letter && isShown)
      return { text: letter.label, hue: fruit ? hueOf(fruit) : "orange" } as const;
    return isLow ? ({ text: "preempted", hue: "bad" } as const) : null;
  };
  const words = wordsOf();
  return (
    <>
      {Array.from({ length: level }, (_, i) => (
        <At key={i} x={home} y={-(i + 0.5) * unit}>
          <rect
            x={-person / 2}
            y={-unit / 2}
            width={person}
            height={unit}
            rx={4}
            strokeWidth={2}
            style={{ fill: SCENERY.wood, stroke: EDGE }}
          />
          {i + 1 < level ? (
            <path
              d={`M${-person / 2} ${-unit / 2} l${person} ${unit} m0 ${-unit} l${-person} ${unit}`}
              opacity={0.3}
              style={{ stroke: EDGE }}
            />
          ) : (
            <Explained
              as="Ballot: the number of this proposer’s attempt"
              forChild="Sign: the number on this child’s notes"
            >
              <Sign ballot={ballot} radius={0.3 * person} />
            </Explained>
          )}
        </At>
      ))}
      <Text x={home} y={0.4 * unit} text={id} size={size} />
      <At x={home} y={y}>
        <Person id={id} size={person} mood={isRejected ? "worried" : undefined} />
        {words && (
          <Chip
            {...words}
            x={sign * (side - 8)}
            y={-person / 2 - 1.2 * size}
            anchor={sign < 0 ? "start" : "end"}
            size={size}
          />
        )}
      </At>
      {letter && isShown && (
        <g transform={`translate(0 ${y})`}>
          {Math.abs(x - start) > 20 * scale && (
            <Arrow
              from={[home - 0.5 * sign * person, 0]}
              to={[x + 22 * sign * scale, 0]}
              isDashed
            />
          )}
          <At x={x} scale={scale}>
            {isRejected && (
              <path
                d={SPLAT}
                transform={`scale(${-sign} 1)`}
                style={{ fill: tint(hueOf(fruit), 0.5) }}
              />
            )}
            {fruit === null ? (
              <Envelope hue="orange" size={36} />
            ) : (
              <Fruit value={fruit} size={40} />
            )}
          </At>
        </g>
      )}
    </>
  );
}

function Picture({
  facts: { acceptors, proposers },
  width,
  height,
  messages,
}: PictureProps<Factory>) {
  const { isForChild } = useEnvironment();
  const { id, promised, accepted, isWriting } = acceptors[0]!;
  const { unit, reach, brick, size } = width > 500 ? WIDE : NARROW;
  const floor = 0.86 * height;
  const skipped = Math.max(LEVELS, promised, ...proposers.map(({ ballot }) => ballot)) - LEVELS;
  const levelOf = (ballot: number) => Math.max(0, ballot - skipped);
  const [room, tall] = [2 * (reach - brick) - 8, 1.15 * unit];
  return (
    <g>
      <Scenery width={width} height={height} rx={12} fill={SCENERY.sky} />
      <Scenery y={floor} width={width} height={height - floor} rx={12} fill={SCENERY.sand} />
      <At x={width / 2} y={floor}>
        {[-1, 1].map((sign) => (
          <At key={sign} x={sign * (reach - brick / 2)}>
            {Array.from({ length: levelOf(promised) }, (_, i) => (
              <At key={i} y={-i * unit}>
                <Bricks width={brick} height={unit} />
              </At>
            ))}
            {levelOf(promised) > 0 && (
              <At y={(0.5 - levelOf(promised)) * unit}>
                <Sign ballot={promised} radius={0.4 * brick} />
              </At>
            )}
          </At>
        ))}
        <Machine id={id} y={-tall / 2} width={room} height={tall}>
          {accepted ? (
            <Fruit value={accepted.value} size={tall - 34} />
          ) : (
            <Text text="empty" size={size} weight={500} />
          )}
          {isWriting && !isForChild && (
            <Explained as="Disk write: the acceptor is saving its state">
              <Emblem name="floppy-disk" x={room / 2 - 13} y={-tall / 2} size={18} />
            </Explained>
          )}
        </Machine>
        {promised > 0 && (
          <Chip
            y={0.4 * unit}
            text={`Promise: nothing below ${promised}`}
            hue="orange"
            look="solid"
            size={size}
          />
        )}
        {proposers.map((proposer, i) => (
          <Thrower
            key={proposer.id}
            proposer={proposer}
            level={levelOf(proposer.ballot)}
            sign={i === 0 ? -1 : 1}
            promised={promised}
            letter={messages.findLast(({ from, to }) => from === proposer.id && to === id)}
            width={width}
          />
        ))}
      </At>
    </g>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: ({ facts }) => {
    const { id, promised, accepted } = facts.acceptors[0]!;
    return `${id} rejects ballots below ${promised}, and has accepted ${accepted?.value ?? "nothing"}.`;
  },
  Picture,
} satisfies Drawing<Factory>;
