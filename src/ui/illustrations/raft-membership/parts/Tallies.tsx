/** A leader's count is a strip that has a spot directly under each of its voters. */
import type { Assembly, Council } from "../../../../lessons/raft-membership/illustrations.ts";
import { At, Chip, color, Mark, SURFACE, Text, tint, useEnvironment } from "../../kit/index.ts";
import { hueOfList } from "./List.tsx";
import { shortfallOf } from "./reactions.ts";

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
  const words = {
    ...place,
    text: prefix + (problem ?? "majority"),
    hue: problem ? "warning" : "good",
  } as const;
  return isBare ? <Text {...words} /> : <Chip {...words} look={problem ? "open" : "solid"} />;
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
  const { councils, members, isCounted, marksBackers } = facts;
  const isWide = width > 500;
  const pitch = width / members.length;
  const xOf = (voter: string) => (members.findIndex(({ id }) => id === voter) + 0.5) * pitch;
  const room = Math.min(isWide ? 88 : 62, (bottom - top) / councils.length);
  const size = !isWide || room < 46 ? 13 : room > 70 ? 19 : 15;
  const spot = 0.38 * room;
  return councils.map((council, i) => {
    const xs = council.voters.map(xOf);
    const [first, last] = [Math.min(...xs), Math.max(...xs)];
    // A short list's strip grows until its words fit.
    const span = Math.max(last - first + pitch - 12, isWide ? 276 : 222);
    const isRoomy = span >= 420;
    const middle = Math.min(Math.max((first + last) / 2, span / 2 + 4), width - span / 2 - 4);
    const hue = hueOfList(council.voters);
    const deed = isRoomy ? ` ${isForChild ? "say yes" : council.subject}` : "";
    const words = `${titleOf(council)}: ${countOf(council)}${deed} · `;
    const fit = span < 500 ? Math.min(size, 15) : size;
    return (
      <At key={`${council.owner} ${council.age === "old"}`} y={top + i * room}>
        <rect
          x={middle - span / 2}
          width={span}
          height={room - 3}
          rx={10}
          strokeWidth={2}
          style={{ fill: tint(hue, 0.2), stroke: color(hue) }}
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
