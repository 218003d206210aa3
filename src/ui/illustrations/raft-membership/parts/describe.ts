/** Every picture of the servers has the same description for screen readers. */
import type { Assembly } from "../../../../lessons/raft-membership/illustrations.ts";
import { type Drawing } from "../../kit/index.ts";
import { describeTour } from "../../raft-replication/parts/Skyline.tsx";

export const describeAssembly: Drawing<Assembly>["describe"] = ({ facts, deciding }) =>
  [
    ...facts.members
      .filter(({ id }) => (deciding ?? id) === id)
      .map(
        ({ id, role, lists }) =>
          `${id} (${role}) lists ${lists.map((list) => list.join(" ")).join(" and ") || "no one"}.`,
      ),
    ...(facts.isCounted && deciding === null ? facts.councils : []).map(
      ({ owner, voters, backers, subject }) =>
        `On ${owner}’s list, ${backers.length} of ${voters.length} ${subject}.`,
    ),
    describeTour(facts),
  ].join(" ");
