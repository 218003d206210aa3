import type { Vote } from "../../../../protocols/byzantine-generals/siege.ts";
import { At, color, Crown, EDGE, Explained, Head, SCENERY } from "../../kit/index.ts";
import { Seal, Token } from "./Props.tsx";

interface VotesProps {
  readonly votes: readonly Vote[];
  /** The most width that the board may take. */
  readonly room: number;
  readonly largest: number;
  readonly isSigned: boolean;
  readonly commander: string;
  /** The lieutenants that are known to be traitors. */
  readonly liars: readonly string[];
}

const SMALLEST = 17;
const LONGEST_ROW = 4;

/**
 * Draws a lieutenant's board of votes, hanging from the origin. Each is under its source's face, if that fits. A
 * crowded board has two rows of votes instead, with a ring around each one that came from a liar.
 */
export function Votes({ votes, room, largest, isSigned, commander, liars }: VotesProps) {
  const hasFaces = votes.length <= LONGEST_ROW && room / votes.length >= SMALLEST;
  const columns = hasFaces ? votes.length : Math.ceil(votes.length / 2);
  const cell = Math.min(largest, room / columns);
  const width = cell * columns;
  const size = (hasFaces ? 0.9 : 0.78) * cell;
  // A crowded board groups equal votes and puts the liars' votes last, so that it's easy to count.
  const rankOf = ({ from, plan }: Vote) =>
    liars.includes(from) ? 3 : plan === "attack" ? 0 : plan ? 1 : 2;
  const sorted = hasFaces ? votes : votes.toSorted((a, b) => rankOf(a) - rankOf(b));
  return (
    <g>
      <rect
        x={-width / 2 - 3}
        width={width + 6}
        height={(hasFaces ? 1.8 : 2) * cell + 6}
        rx={7}
        strokeWidth={1.6}
        style={{ fill: SCENERY.paper, stroke: EDGE }}
      />
      {votes
        .map((vote) => ({ ...vote, i: sorted.indexOf(vote) }))
        .map(({ i, from, plan, isForged, isAssumed }) => (
          <At
            key={from}
            x={cell * ((hasFaces ? i : Math.floor(i / 2)) + 0.5) - width / 2}
            y={3 + cell * (hasFaces ? 1.28 : 0.5 + (i % 2))}
          >
            {hasFaces && (
              <Explained
                as="Face on a board: the source of the vote below it"
                forChild="Little face: who said it"
              >
                <Head id={from} mood="neutral" y={-0.82 * cell} size={0.62 * cell} />
              </Explained>
            )}
            {hasFaces && from === commander && <Crown y={-1.12 * cell} size={0.42 * cell} />}
            {!hasFaces && liars.includes(from) && (
              <Explained as="Red ring: a traitor’s report" forChild="Red ring: what a fibber said">
                <circle
                  r={0.48 * cell}
                  strokeWidth={0.08 * cell}
                  style={{ fill: "none", stroke: color("bad") }}
                />
              </Explained>
            )}
            <Explained as={isAssumed === true && "Default vote: no message arrived in time"}>
              {isAssumed && <Token plan={null} size={size} />}
              <At opacity={isForged || isAssumed ? 0.4 : 1}>
                <Token plan={plan} size={size} />
              </At>
            </Explained>
            {isSigned && plan && (
              <Seal
                isBroken={isForged === true}
                x={0.12 * cell}
                y={0.52 * cell}
                size={0.56 * cell}
              />
            )}
          </At>
        ))}
    </g>
  );
}

/** Returns the plan that most of the votes are for, and the count, such as “2–1.” A tie is a retreat. */
export function tallyOf(votes: readonly Vote[]) {
  const attacks = votes.filter(({ plan }) => plan === "attack").length;
  const retreats = votes.length - attacks;
  return attacks > retreats
    ? ({ plan: "attack", count: `${attacks}–${retreats}` } as const)
    : ({ plan: "retreat", count: `${retreats}–${attacks}` } as const);
}
