/** Three clients who buy tickets from a server with one worker, using a timeout and one retry. */
import { lesson, defineQueueServer, DEFAULT_FAULTS, type NodeSpec, type QueueConfig } from "#sdk";
import {
  client,
  CLIENT,
  SERVER,
  SERVICE,
  type ClientConfig,
} from "../../protocols/client-server/machine.ts";
import {
  burst,
  door,
  lookup,
  lateSales,
  night,
  office,
  orderNumbers,
  responseTimes,
  rush,
  stormLoop,
  timeSpent,
} from "../../protocols/client-server/pictures.ts";
import counterexamples from "./counterexamples.json" with { type: "json" };
import { parameters, rules } from "../../protocols/client-server/text.ts";
import { presets } from "./text.ts";
import { examples } from "../../protocols/client-server/examples.ts";
import { lab } from "./lab.ts";
import { clients, doubleSales, server } from "../../protocols/client-server/metrics.ts";
import { everyCallEnds, survivesOneLoss } from "../../protocols/client-server/invariants.ts";
import { progress } from "../../protocols/client-server/progress.ts";
import { DELAYS } from "../../protocols/client-server/queueing.ts";
import { legend, renderers } from "../../protocols/client-server/view.ts";

const CLIENTS = ["c1", "c2", "c3"];

/**
 * The view finds duplicates among the remembered requests. At the highest load and the longest timeout, about 360
 * requests arrive between a request and its retry.
 */
const serverConfig: QueueConfig = { workers: 1, service: SERVICE, remembers: 400 };
const clientConfig: ClientConfig = { server: "s1", clients: CLIENTS.length };

export const scenario = lesson({
  id: "client-server",
  emblems: { server: "ticket" },
  nodes: [
    ...CLIENTS.map((id): NodeSpec => ({
      id,
      kind: CLIENT,
      behavior: client,
      config: clientConfig,
    })),
    { id: "s1", kind: SERVER, behavior: defineQueueServer(() => 1), config: serverConfig },
  ],
  links: (from, to) =>
    from.kind === to.kind
      ? null
      : { latency: { type: "uniform", low: DELAYS[0], high: DELAYS[1] } },
  layout: {
    c1: { x: 0.3, y: 0.12 },
    c2: { x: 0.12, y: 0.5 },
    c3: { x: 0.3, y: 0.88 },
    s1: { x: 0.78, y: 0.5 },
  },
  portrait: {
    c1: { x: 0, y: 0.05 },
    c2: { x: 0, y: 0.5 },
    c3: { x: 0, y: 0.95 },
    s1: { x: 1, y: 0.5 },
  },
  names: { c1: "Alice", c2: "Bob", c3: "Carol", s1: "Box office" },
  childNames: {
    c1: "Mia",
    c2: "Ben",
    c3: "Zoe",
    s1: "Bear",
    response: "ticket",
    retry: "second note",
    "Tickets for tonight": "Tickets for the merry-go-round",
    request: "note",
    retries: "second notes",
    queue: "in line",
    "queued requests": "notes in line",
    "Load on": "Work for",
    Calls: "First notes",
    "All requests": "All notes",
    Load: "How busy Bear is",
    delivered: "in time",
    wasted: "unused",
    Timeout: "How long kids wait",
    Retry: "Second notes",
    "It can keep up": "Bear can keep up",
  },
  childFaces: { girl: ["Zoe"] },
  parameters,
  lab,
  rules,
  violations: {
    "every-call-ends": ["A call got stuck with no timeout", "Someone got stuck waiting!"],
    "one-loss-is-no-harm": ["One lost request made a call fail", "One lost note meant no ticket!"],
  },
  monitors: [everyCallEnds, survivesOneLoss, progress],
  metrics: [
    clients,
    server,
    doubleSales,
    office,
    rush,
    burst,
    door,
    lookup,
    timeSpent,
    responseTimes,
    night,
    lateSales,
    orderNumbers,
    stormLoop,
    ...examples,
  ],
  operations: [{ f: "request", label: "request", arguments: [] }],
  timers: ["nextCall", "timeout", "serviceTime"],
  presets,
  faults: { ...DEFAULT_FAULTS, stall: true },
  renderers,
  legend,
  counterexamples,
});
