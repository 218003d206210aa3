/** A leader's count is a strip that has a spot directly under each of its voters. */
import type { Assembly, Council } from "../../../../lessons/raft-membership/illustrations.ts";
import { At, Chip, color, Mark, SURFACE, Text, tint, useEnvironment } from "../../kit/index.ts";
import { hueOfList } from "./List.tsx";
import { isDoomed, isSplit, shortfallOf, weakestOf } from "./reactions.ts";

export const titleOf = ({ age, owner }: Council): string =>
  age === null ? `${owner}’s list` : `${age} list`;

export const countOf = ({ backers, voters }: Council): string =>
  `${backers.length} of ${voters.length}`;

interface VerdictProps {
  readonly council: Council;
  readonly facts: Assembly;
  /** The count that the verdict is about, if they share a plate. */
  readonly prefix?: string;
  readonly x?: number;
  readonly y: number;
  readonly size: number;
  /** Leaves out the plate, which a thin strip has no room for. */
  readonly isBare?: boolean;
}

/** Says whether a list has a majority. The lab also says if there's no leader, because nothing can commit then. */
export function Verdict({ council, facts, isBare, prefix = "", ...place }: VerdictProps) {
  const isLeaderless =
    useEnvironment().isLab && facts.members.every(({ role }) => role !== "leader");
  const shortfall = shortfallOf(council);
  const problem = shortfall > 0 ? `needs ${shortfall} more` : isLeaderless ? "no leader" : null;
  const isStuck = shortfall > 0 && isDoomed(council, facts);
  const words = {
    ...place,
    text: prefix + (problem ?? "majority"),
    hue: isStuck ? "bad" : problem ? "warning" : isSplit(facts) ? "bad" : "good",
  } as const;
  return isBare ? (
    <Text {...words} />
  ) : (
    <Chip {...words} look={problem && !isStuck ? "open" : "solid"} />
  );
}

type Notch = readonly [left: number, right: number];

/** Returns a rounded strip whose top edge dips under the servers that aren't on the list. */
function outlineOf(left: number, width: number, height: number, notches: readonly Notch[]): string {
  const dips = notches.map(
    ([from, to]) =>
      `H${from - 8} q8 0 8 8 V${0.42 * height - 8} q0 8 8 8 H${to - 8} q8 0 8 -8 V8 q0 -8 8 -8`,
  );
  return `M${left} 10 q0 -10 10 -10 ${dips.join(" ")} H${left + width - 10} q10 0 10 10 V${height - 10} q0 10 -10 10 H${left + 10} q-10 0 -10 -10 Z`;
}

interface TalliesProps {
  readonly facts: Assembly;
  readonly width: number;
  readonly top: number;
  readonly bottom: number;
  /** Whether the learner has to add up the spots. */
  readonly isAsked?: boolean;
}

export function Tallies({ facts, width, top, bottom, isAsked = false }: TalliesProps) {
  const { isForChild } = useEnvironment();
  const { members, isCounted, marksBackers } = facts;
  // Three strips don't fit, so a leader with both lists then shows only the one that decides its fate.
  const isCrowded = facts.councils.length > 2;
  const councils = isCrowded ? weakestOf(facts.councils) : facts.councils;
  const isWide = width > 500;
  const pitch = width / members.length;
  const xOf = (voter: string) => (members.findIndex(({ id }) => id === voter) + 0.5) * pitch;
  const room = Math.min(isWide ? 88 : 62, (bottom - top) / councils.length);
  const size = !isWide || room < 46 ? 13 : room > 70 ? 19 : 15;
  const isBroken = isCounted && !isAsked && isSplit(facts);
  const spot = 0.38 * room;
  return councils.map((council, i) => {
    const xs = council.voters.map(xOf);
    const [first, last] = [Math.min(...xs), Math.max(...xs)];
    // A short list's strip grows until its words fit.
    const span = Math.max(last - first + pitch - 12, isWide ? 276 : 222, isCrowded ? 256 : 0);
    const isRoomy = span >= 420;
    const middle = Math.min(Math.max((first + last) / 2, span / 2 + 4), width - span / 2 - 4);
    const hue = hueOfList(council.voters);
    const deed = isRoomy ? ` ${isForChild ? "say yes" : council.subject}` : "";
    const whose = isCrowded && council.age !== null ? `${council.owner}’s ` : "";
    const words = `${whose}${titleOf(council)}: ${countOf(council)}${deed} · `;
    const notches = xs
      .toSorted((a, b) => a - b)
      .flatMap((x, k, sorted): Notch[] => {
        const next = sorted[k + 1] ?? x;
        return next - x > 1.5 * pitch ? [[x + pitch / 2 - 6, next - pitch / 2 + 6]] : [];
      });
    const fit = span < 500 ? Math.min(size, 15) : size;
    return (
      <At key={`${council.owner} ${council.age === "old"}`} y={top + i * room}>
        <path
          d={outlineOf(middle - span / 2, span, room - 3, notches)}
          strokeWidth={isBroken ? 4 : 2}
          style={{ fill: tint(hue, 0.2), stroke: color(isBroken ? "bad" : hue) }}
        />
        {council.voters.map((id) => (
          <At key={id} x={xOf(id)} y={0.25 * room}>
            {marksBackers && council.backers.includes(id) ? (
              <Mark kind="check" size={spot} />
            ) : (
              <>
                <circle
                  r={spot / 2 - 1}
                  strokeWidth={2}
                  style={{ fill: SURFACE, stroke: color(hue) }}
                />
                {spot > 19 && !isForChild && <Text text={id} size={Math.max(13, spot / 2)} />}
              </>
            )}
          </At>
        ))}
        {isCounted && !isAsked ? (
          <Verdict
            council={council}
            facts={facts}
            prefix={words}
            x={middle}
            y={0.69 * room}
            size={Math.max(13, fit - 2)}
            isBare={room < 54}
          />
        ) : (
          <Text
            x={middle}
            y={0.67 * room}
            text={titleOf(council) + (isForChild ? "" : " of voters")}
            size={size}
          />
        )}
      </At>
    );
  });
}
