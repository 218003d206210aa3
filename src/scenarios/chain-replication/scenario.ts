/** A chain of 3, 5 or 10 servers with its master, two clients and, on request, a web server that makes load. */
import type { NodeSpec } from "../../kernel/scenario.ts";
import { SECOND } from "../../kernel/time.ts";
import type { Choices } from "../../kernel/variant.ts";
import { group, lesson, uniformMs, USUAL_FAULTS } from "../../protocols/lesson.ts";
import { after, isolate, presetsOf } from "../../protocols/presets.ts";
import { clientTimers, dataOperations } from "../../protocols/workload.ts";
import { clientConfig, clientNode, keys, webNode } from "./clients.ts";
import counterexamples from "./convictions.json" with { type: "json" };
import { parameters } from "./en/knobs.ts";
import { presetTexts } from "./en/presets.ts";
import { rules } from "./en/rules.ts";
import { lab } from "./lab.ts";
import { masterNode } from "./master.ts";
import { MASTER, SERVER } from "./messages.ts";
import { metrics } from "./meters.ts";
import { chainIn, monitors } from "./promises.ts";
import { serverNode } from "./server.ts";
import { legend, renderers } from "./view.ts";

/** Servers stand on an arc from left to right, the master above them and the clients below. */
function cluster({ replicas = "3", load }: Choices) {
  const ids = Array.from({ length: Number(replicas) }, (_, i) => `n${i + 1}`);
  const nodes: NodeSpec[] = [
    ...group(ids, { kind: SERVER, behavior: serverNode, disk: { complete: true } }),
    { id: MASTER, kind: MASTER, behavior: masterNode },
    ...group(["c1", "c2"], { kind: "client", behavior: clientNode, config: clientConfig }),
    ...(load === "on" ? [{ id: "web", kind: "web", behavior: webNode }] : []),
  ];
  const place = (i: number) => {
    const aside = (2 * i) / (ids.length - 1) - 1;
    return { x: 0.5 + 0.42 * aside, y: 0.56 - 0.16 * aside * aside };
  };
  const layout = {
    ...Object.fromEntries(ids.map((id, i) => [id, place(i)])),
    [MASTER]: { x: 0.5, y: 0.08 },
    c1: { x: 0.2, y: 0.92 },
    c2: { x: 0.8, y: 0.92 },
    ...(load === "on" && { web: { x: 0.5, y: 0.94 } }),
  };
  return {
    nodes,
    layout,
    timers: ["heartbeat", "check", ...clientTimers, "lease"].concat(
      load === "on" ? "nextBatch" : [],
    ),
  };
}

function linked(from: NodeSpec, to: NodeSpec): boolean {
  const kinds = [from.kind, to.kind];
  return kinds.includes(SERVER) || (kinds.includes(MASTER) && kinds.includes("web"));
}

export const scenario = lesson({
  id: "chain-replication",
  ...cluster({}),
  variant: (choices) => cluster(choices),
  links: (from, to) => (linked(from, to) ? { latency: uniformMs(80, 120), order: "fifo" } : null),
  parameters,
  rules,
  faults: { ...USUAL_FAULTS, stall: true },
  monitors,
  metrics,
  dashboard: ["latency", "throughput"],
  operations: dataOperations,
  keys,
  renderers,
  legend,
  presets: presetsOf(presetTexts, {
    "crash-the-head": (world) => {
      const head = chainIn(world)[0]!;
      return [`crash ${head}`, after(world, 6000, `restart ${head}`)];
    },
    "cut-off-the-tail": (world) => [
      isolate(world, chainIn(world).at(-1)!, "c2"),
      after(world, 8000, "heal"),
    ],
    "many-reads": ["set replicas 10", "set load on", "set workload off"],
  }),
  recovery: 15 * SECOND,
  counterexamples,
  lab,
});
