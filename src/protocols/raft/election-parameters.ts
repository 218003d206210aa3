/** The knobs that every lesson on Raft has: how long election timeouts are, and whether they are random (§5.2, §5.6). */
import { formatDuration, SECOND, type LessonScenario, type NodeSpec } from "#sdk";
import { electionTimeout, randomTimeouts } from "./text.ts";
import type { RaftConfig } from "./state.ts";
import { SERVER } from "./selectors.ts";

/** Of the lesson's own timeouts. Heartbeats stay as they are, so the shortest come near their interval. */
const FACTORS = [1, 2, 0.5, 0.25];

/** The lesson with both knobs. The timeout is chosen before the start: leases and pre-votes count on all servers having the same. */
export function withElectionParameters(scenario: LessonScenario): LessonScenario {
  const own = scenario.nodes.find(({ kind }) => kind === SERVER)!.config as RaftConfig;
  const values = FACTORS.map((factor) => ({
    value: formatDuration(own.electionLow * factor),
    label: `${(own.electionLow * factor) / SECOND} to ${(own.electionHigh * factor) / SECOND} s`,
  }));
  return {
    ...scenario,
    parameters: [...scenario.parameters, { ...electionTimeout, values }, randomTimeouts],
    variant(choices, seed) {
      const variant = scenario.variant?.(choices, seed) ?? {};
      const chosen = values.findIndex(({ value }) => value === choices[electionTimeout.id]);
      if (chosen <= 0) return variant;
      const nodes = (variant.nodes ?? scenario.nodes).map((node) => scaled(node, FACTORS[chosen]!));
      return { ...variant, nodes };
    },
  };
}

function scaled(node: NodeSpec, factor: number): NodeSpec {
  if (node.kind !== SERVER) return node;
  const config = node.config as RaftConfig;
  const [electionLow, electionHigh] = [config.electionLow * factor, config.electionHigh * factor];
  return { ...node, config: { ...config, electionLow, electionHigh } };
}
