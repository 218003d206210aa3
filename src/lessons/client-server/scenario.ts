/** Three clients and a server with one worker: requests, responses, a timeout and a retry. */
import { lesson, defineQueueServer, DEFAULT_FAULTS, type NodeSpec, type QueueConfig } from "#sdk";
import {
  client,
  CLIENT,
  SERVER,
  SERVICE,
  type ClientConfig,
} from "../../protocols/client-server/client.ts";
import counterexamples from "./counterexamples.json" with { type: "json" };
import { parameters, rules } from "../../protocols/client-server/text.ts";
import { presets } from "./text.ts";
import { lab } from "./lab.ts";
import { clients, server } from "../../protocols/client-server/metrics.ts";
import { everyCallEnds, survivesOneLoss } from "../../protocols/client-server/invariants.ts";
import { progress } from "../../protocols/client-server/progress.ts";
import { DELAYS } from "../../protocols/client-server/queueing.ts";
import { legend, renderers } from "../../protocols/client-server/view.ts";

const NAMES = ["c1", "c2", "c3"];

const atServer: QueueConfig = { workers: 1, service: SERVICE };
const atClient: ClientConfig = { server: "s1", clients: NAMES.length };

export const scenario = lesson({
  id: "client-server",
  nodes: [
    ...NAMES.map((id): NodeSpec => ({ id, kind: CLIENT, behavior: client, config: atClient })),
    { id: "s1", kind: SERVER, behavior: defineQueueServer(() => 1), config: atServer },
  ],
  links: (from, to) =>
    from.kind === to.kind
      ? null
      : { latency: { type: "uniform", low: DELAYS[0], high: DELAYS[1] } },
  layout: {
    c1: { x: 0.15, y: 0.16 },
    c2: { x: 0.15, y: 0.46 },
    c3: { x: 0.15, y: 0.76 },
    s1: { x: 0.75, y: 0.46 },
  },
  parameters,
  lab,
  rules,
  monitors: [everyCallEnds, survivesOneLoss, progress],
  metrics: [clients, server],
  operations: [{ f: "request", label: "request", arguments: [] }],
  timers: ["nextCall", "timeout", "serviceTime"],
  presets,
  faults: { ...DEFAULT_FAULTS, stall: true },
  renderers,
  legend,
  counterexamples,
});
