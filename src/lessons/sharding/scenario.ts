/** A shop's table on up to 100 shards, with a directory, two clients and a web server that makes the load. */
import {
  dataOperations,
  circleLayout,
  lesson,
  MILLISECOND,
  SECOND,
  DEFAULT_FAULTS,
  clientTimers,
  numberOf,
  type NodeSpec,
} from "#sdk";
import { clientConfig, clientNode, keys } from "../../protocols/sharding/client.ts";
import counterexamples from "./counterexamples.json" with { type: "json" };
import { directoryNode } from "../../protocols/sharding/directory.ts";
import { parameters, rules } from "../../protocols/sharding/text.ts";
import { presets } from "./text.ts";
import { lab } from "./lab.ts";
import { DIRECTORY, SHARD } from "../../protocols/sharding/messages.ts";
import { metrics } from "../../protocols/sharding/metrics.ts";
import { monitors } from "../../protocols/sharding/invariants.ts";
import { evenMap } from "../../protocols/sharding/ranges.ts";
import { shardNode } from "../../protocols/sharding/shard.ts";
import { legend, MAX_LABELED_SHARDS, renderers } from "../../protocols/sharding/view.ts";
import { webNode } from "../../protocols/sharding/web.ts";

function cluster(size: number) {
  const ids = Array.from({ length: size }, (_, i) => `s${i + 1}`);
  const shard = { kind: SHARD, behavior: shardNode };
  const nodes: NodeSpec[] = [
    ...evenMap(ids).map((range) => ({ id: range.owner, ...shard, disk: { ranges: [range] } })),
    { id: DIRECTORY, kind: "directory", behavior: directoryNode },
    { id: "web", kind: "web", behavior: webNode },
    ...["c1", "c2"].map((id) => ({
      id,
      kind: "client",
      behavior: clientNode,
      config: clientConfig,
    })),
  ];
  return { nodes, layout: layoutOf(ids) };
}

/** A circle with the shards at the bottom; a grid for more than ten. */
function layoutOf(shards: readonly string[]) {
  const others = ["c1", "web", DIRECTORY, "c2"];
  if (shards.length <= 10)
    return circleLayout([...others, ...shards.toReversed()], { rx: 0.42, offset: -1.5, ry: 0.38 });
  const top = others.map((id, i) => [id, { x: (i + 1) / 5, y: 0.08 }] as const);
  const columns = shards.length > MAX_LABELED_SHARDS ? 20 : 8;
  const positionAt = (i: number) => ({
    x: (1 + (i % columns)) / (columns + 1),
    y: (2 + Math.floor(i / columns)) / 6.5,
  });
  return Object.fromEntries([...top, ...shards.map((id, i) => [id, positionAt(i)] as const)]);
}

const serves = ({ id, kind }: NodeSpec) => kind === SHARD || id === DIRECTORY;
const latency = { type: "uniform", low: 60 * MILLISECOND, high: 120 * MILLISECOND } as const;

export const scenario = lesson({
  id: "sharding",
  version: 2,
  ...cluster(4),
  variant: (choices) => cluster(numberOf(choices["shards"])),
  links: (from, to) => (serves(from) || serves(to) ? { latency } : null),
  parameters,
  rules,
  monitors,
  metrics,
  dashboard: ["capacity", "map"],
  operations: [...dataOperations, { f: "move", label: "move", arguments: ["key", "value"] }],
  keys,
  timers: ["serviceTime", "nextPoll", "pollTimeout", "resend", "nextBatch", ...clientTimers],
  faults: { ...DEFAULT_FAULTS, stall: true },
  renderers,
  legend,
  presets,
  recovery: 6 * SECOND,
  counterexamples,
  lab,
});
