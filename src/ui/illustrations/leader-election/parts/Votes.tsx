/** What each leader could do if paying took a majority. */
import type { Member } from "../../../../protocols/leader-election/pictures.ts";
import { At, Chip, Emblem, Text, useEnvironment } from "../../kit/index.ts";
import { leadersOf } from "./members.ts";

type IsCut = (a: string, b: string) => boolean;

/** A member across a partition can't vote for its leader, even if it hasn't noticed the partition yet. */
const votersOf = (id: string, members: readonly Member[], isCut: IsCut) =>
  members.filter((member) => member.leader === id && !isCut(member.id, id));
const majorityOf = ({ length }: readonly Member[]) => Math.floor(length / 2) + 1;

/** Returns the leaders that a majority follows. */
export const backedLeadersOf = (members: readonly Member[], isCut: IsCut): Member[] =>
  leadersOf(members).filter(({ id }) => votersOf(id, members, isCut).length >= majorityOf(members));

interface VotesProps {
  readonly members: readonly Member[];
  readonly xOf: (index: number) => number;
  /** The room under the floor. */
  readonly depth: number;
  readonly size: number;
}

/** Draws a raised hand under each of a leader's voters, and counts them. The origin is on the floor. */
export function Votes({ members, xOf, depth, size }: VotesProps) {
  const { isCut } = useEnvironment();
  return leadersOf(members).map(({ id }) => {
    const xs = votersOf(id, members, isCut).map((voter) => xOf(members.indexOf(voter)));
    if (xs.length === 0) return null;
    const side = members.flatMap((member, i) => (isCut(member.id, id) ? [] : xOf(i)));
    const wins = xs.length >= majorityOf(members);
    return (
      <g key={id}>
        {xs.map((x) => (
          <Emblem key={x} name="raised-hand" x={x} y={0.26 * depth} size={0.3 * depth} />
        ))}
        <At x={(side[0]! + side.at(-1)!) / 2}>
          <Text
            y={0.56 * depth}
            text={`${xs.length} ${xs.length === 1 ? "vote" : "votes"}, needs ${majorityOf(members)}`}
            size={size}
          />
          <Chip
            y={0.8 * depth}
            text={`${id} ${wins ? "can" : "can’t"} pay`}
            hue={wins ? "good" : "warning"}
            look="solid"
            size={size}
          />
        </At>
      </g>
    );
  });
}
