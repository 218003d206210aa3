/** Three clients and a server with one worker: requests, responses, a timeout and a retry. */
import type { NodeSpec } from "../../kernel/scenario.ts";
import { MILLISECOND } from "../../kernel/time.ts";
import { lesson, USUAL_FAULTS } from "../../protocols/lesson.ts";
import { queueNode, type QueueConfig } from "../../protocols/request-queue.ts";
import { client, CLIENT, SERVER, SERVICE, type ClientConfig } from "./client.ts";
import counterexamples from "./convictions.json" with { type: "json" };
import { parameters } from "./en/knobs.ts";
import { presets } from "./en/presets.ts";
import { rules } from "./en/rules.ts";
import { lab } from "./lab.ts";
import { clients, server } from "./meters.ts";
import { everyCallEnds, oneLossIsNoHarm } from "./promise.ts";
import { legend, renderers } from "./view.ts";

const NAMES = ["c1", "c2", "c3"];

const atServer: QueueConfig = { workers: 1, service: SERVICE };
const atClient: ClientConfig = { server: "s1", clients: NAMES.length };

export const scenario = lesson({
  id: "client-server",
  nodes: [
    ...NAMES.map((id): NodeSpec => ({ id, kind: CLIENT, behavior: client, config: atClient })),
    { id: "s1", kind: SERVER, behavior: queueNode(() => 1), config: atServer },
  ],
  links: (from, to) =>
    from.kind === to.kind
      ? null
      : { latency: { type: "uniform", low: 80 * MILLISECOND, high: 120 * MILLISECOND } },
  layout: {
    c1: { x: 0.15, y: 0.16 },
    c2: { x: 0.15, y: 0.46 },
    c3: { x: 0.15, y: 0.76 },
    s1: { x: 0.75, y: 0.46 },
  },
  parameters,
  lab,
  rules,
  monitors: [everyCallEnds, oneLossIsNoHarm],
  metrics: [clients, server],
  operations: [{ f: "request", label: "request", arguments: [] }],
  timers: ["nextCall", "timeout", "serviceTime"],
  presets,
  faults: { ...USUAL_FAULTS, stall: true },
  renderers,
  legend,
  counterexamples,
});
