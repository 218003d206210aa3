/** A world in which a lieutenant lies, beside the run, in which the commander tries to produce the same votes. */
import type { Frame, Vote } from "../../../protocols/byzantine-generals/siege.ts";
import {
  Arrow,
  At,
  Bubble,
  Chip,
  Clickable,
  Crown,
  Panel,
  SCENERY,
  Scenery,
  Text,
  Token,
  type Drawing,
  type PictureProps,
  type Point,
} from "../kit/index.ts";
import { HUES, Officer, Token as Order } from "./parts/Props.tsx";
import { Votes } from "./parts/Votes.tsx";

const CHOICES = ["Adam", "Beth"];
/** In both imagined worlds, the first vote on the witness's board is to retreat, and the second is to attack. */
const TARGET = ["retreat", "attack"] as const;

interface WorldProps {
  readonly facts: Frame;
  readonly votes: readonly Vote[];
  readonly isReal: boolean;
  /** Whether the witness hears the same in both worlds, or null until the votes are in. */
  readonly isFramed: boolean | null;
}

function World({
  facts: { commander, lieutenants, witness },
  votes,
  isReal,
  isFramed,
}: WorldProps) {
  const placeOf = (i: number): Point => [116 * i - 58, 152];
  const report = votes[1 - witness]?.plan;
  return (
    <>
      <Officer
        id={commander.id}
        y={68}
        size={48}
        mood={!isReal || isFramed === null ? "neutral" : isFramed ? "happy" : "sad"}
        hasHorns={isReal}
      />
      <Crown y={41} size={18} />
      {report && (
        <Arrow from={placeOf(1 - witness)} to={placeOf(witness)} gap={26} hue={HUES[report]} />
      )}
      {report && <Order plan={report} y={152} size={22} />}
      {lieutenants.slice(0, 2).map(({ id, votes: own }, i) => {
        const order = isReal ? own[i]?.plan : TARGET[witness];
        const [x, y] = placeOf(i);
        // The witness has the same doubts in both worlds, but only the real one has an innocent suspect.
        const mood = !isFramed ? "neutral" : i === witness ? "worried" : isReal ? "sad" : "happy";
        const officer = (
          <Officer id={id} size={44} mood={mood} hasHorns={!isReal && i !== witness} />
        );
        return (
          <g key={id}>
            {order && <Arrow from={[0, 76]} to={[x, y]} gap={24} hue={HUES[order]} />}
            {order && <Order plan={order} x={0.42 * x} y={108} size={22} />}
            <At x={x} y={y}>
              {isReal ? (
                <Clickable
                  subject={{ type: "choice", label: CHOICES[i]! }}
                  x={-26}
                  y={-28}
                  width={52}
                  height={54}
                >
                  {officer}
                </Clickable>
              ) : (
                officer
              )}
              <Text y={38} text={id} size={13} />
            </At>
          </g>
        );
      })}
      <Text y={216} text={`What ${lieutenants[witness]!.id} hears`} />
      <At y={232}>
        <Votes
          votes={votes}
          room={120}
          largest={42}
          isSigned={false}
          commander={commander.id}
          liars={[]}
        />
      </At>
    </>
  );
}

function Picture({ facts, width, height, deciding }: PictureProps<Frame>) {
  const { commander, lieutenants, witness } = facts;
  const scale = height / 330;
  const victim = lieutenants[1 - witness]!.id;
  const target = TARGET.map((plan, i) => ({ from: i === witness ? commander.id : victim, plan }));
  const votes = target.map(({ from }) => ({
    from,
    plan: lieutenants[witness]!.votes.find((vote) => vote.from === from)?.plan ?? null,
  }));
  const isFramed = votes.some(({ plan }) => plan === null)
    ? null
    : votes.every(({ plan }, i) => plan === TARGET[i]);
  return (
    <g>
      <Panel x={2} y={2} width={width / 2 - 5} height={height - 4} isDashed />
      <Scenery
        x={width / 2 + 3}
        y={2}
        width={width / 2 - 5}
        height={height - 4}
        rx={10}
        fill={SCENERY.grass}
      />
      <At x={0.25 * width} scale={scale}>
        <Text y={18} text={`If ${victim} were lying`} />
        <World facts={facts} votes={target} isReal={false} isFramed={isFramed} />
      </At>
      {isFramed !== null && (
        <Chip
          x={width / 2}
          y={0.83 * height}
          text={isFramed ? "Framed!" : "Different"}
          hue={isFramed ? "good" : "bad"}
          look="solid"
          size={13 * scale}
        />
      )}
      <At x={0.75 * width} scale={scale}>
        <Text y={18} text="What you really do" />
        <World facts={facts} votes={votes} isReal isFramed={isFramed} />
        {isFramed !== null && width > 500 && (
          <Bubble x={26} y={62} side="right" text={isFramed ? "Mwahaha!" : "Curses!"} size={13} />
        )}
        {deciding !== null && (
          <Token choices={CHOICES} x={32} y={50} width={44} height={44}>
            <Order plan="attack" x={54} y={72} size={34} />
          </Token>
        )}
      </At>
    </g>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: ({ facts: { lieutenants, witness } }) =>
    `${lieutenants[witness]!.id} should hear “${TARGET[witness]}” from the commander, and the opposite from ${lieutenants[1 - witness]!.id}.`,
  Picture,
} satisfies Drawing<Frame>;
