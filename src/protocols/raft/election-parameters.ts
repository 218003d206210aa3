/** The parameters that every Raft lesson has: how long election timeouts are, and whether they are random (§5.2, §5.6). */
import {
  formatDuration,
  SECOND,
  numberOf,
  type LessonScenario,
  type NodeSpec,
  type Micros,
} from "#sdk";
import { electionTimeout, randomTimeouts } from "./text.ts";
import type { RaftConfig } from "./state.ts";
import { SERVER } from "./selectors.ts";

/** Multiples of the lesson's own timeouts. The heartbeat interval doesn't change, so the shortest timeout is close to it. */
const FACTORS = [1, 2, 0.5, 0.25];

const RANGE = { min: "100ms", max: "20s" };

/** Adds both parameters to a lesson. The timeout is fixed at the start, because leases and pre-votes need all servers to agree on it. */
export function withElectionParameters(scenario: LessonScenario): LessonScenario {
  const own = scenario.nodes.find(({ kind }) => kind === SERVER)!.config as RaftConfig;
  const values = FACTORS.map((factor) => ({
    value: formatDuration(own.electionLow * factor),
    label: `${(own.electionLow * factor) / SECOND} to ${(own.electionHigh * factor) / SECOND} s`,
  }));
  return {
    ...scenario,
    parameters: [
      ...scenario.parameters,
      { ...electionTimeout, values, range: RANGE },
      randomTimeouts,
    ],
    variant(choices, seed) {
      const variant = scenario.variant?.(choices, seed) ?? {};
      const low = numberOf(choices[electionTimeout.id]);
      if (low === own.electionLow) return variant;
      const nodes = (variant.nodes ?? scenario.nodes).map((node) => scaled(node, low));
      return { ...variant, nodes };
    },
  };
}

/** Gives a server this shortest election timeout, and scales its longest one to match. */
function scaled(node: NodeSpec, electionLow: Micros): NodeSpec {
  if (node.kind !== SERVER) return node;
  const config = node.config as RaftConfig;
  const electionHigh = Math.round((config.electionHigh * electionLow) / config.electionLow);
  return { ...node, config: { ...config, electionLow, electionHigh } };
}
