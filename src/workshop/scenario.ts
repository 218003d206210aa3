/** The Workshop as a scenario: servers that run a program, and a workload's clients and services around them. */
import type { LessonScenario } from "../sdk/lesson-scenario.ts";
import { DEFAULT_FAULTS, lesson } from "../sdk/lesson.ts";
import type { NodeRenderer } from "../sdk/view/view.ts";
import type { Behavior, NodeId } from "../sim/behavior.ts";
import { formatProgram, WORKSHOP, type Program } from "../sim/program.ts";
import { fingerprint } from "../sim/random.ts";
import type { NodeSpec } from "../sim/scenario.ts";
import { startingSettings } from "../sim/settings.ts";
import { MILLISECOND } from "../sim/time.ts";
import type { Choices } from "../sim/variant.ts";
import { refillFor } from "./engine/budgets.ts";
import { compile } from "./engine/compile.ts";
import { Guest, TIMER, type GuestConfig } from "./engine/guest.ts";
import { Processes } from "./engine/history.ts";
import { layoutsOf } from "./layout.ts";
import { outputOf, sourceOf, type ProgramQueries } from "./queries.ts";
import { CLUSTER_PARAMETERS, MIN_LATENCY, serverLatency } from "./settings.ts";
import { CLIENT_NAMES, LEGEND, plainRenderer, serverRenderer } from "./view.ts";
import { narrateClientEvent, showAnswer } from "./workloads/client-text.ts";
import { WORKLOAD_PARAMETERS, workloadSetup } from "./workloads/index.ts";

export type WorkshopScenario = LessonScenario & ProgramQueries;

/** What the servers run, and how they're drawn. Each server's `config` is a {@link GuestConfig}. */
export interface Servers {
  readonly behavior: Behavior;
  readonly renderer: NodeRenderer;
  /** The texts of the program's files. */
  readonly sources: readonly string[];
}

/**
 * Compiles a program and returns its scenario, which can play any number of runs. None of the program runs yet.
 * @param engine - The compiled `quickjs.wasm`.
 * @throws ScriptError if the program has a syntax error.
 */
export async function workshopScenario(
  engine: WebAssembly.Module,
  program: Program,
): Promise<WorkshopScenario> {
  const guest = new Guest(new Processes(await compile(engine, program)));
  const sources = Object.values(program.files);
  return {
    ...clusterScenario({ behavior: guest, renderer: serverRenderer(sources), sources }),
    hashSalt: fingerprint(formatProgram(program)),
    sourceOf: (run, message) => sourceOf(guest, run, message),
    outputOf,
  };
}

/** Builds the Workshop's scenario around any kind of server. */
export function clusterScenario(servers: Servers): LessonScenario {
  const parameters = [...WORKLOAD_PARAMETERS, ...CLUSTER_PARAMETERS];
  const defaults = startingSettings({ parameters, rules: [] }).parameters;
  return lesson({
    id: WORKSHOP,
    parameters,
    legend: LEGEND,
    ...variantOf(servers, defaults),
    variant: (choices) => variantOf(servers, { ...defaults, ...choices }),
  });
}

function variantOf({ behavior, renderer, sources }: Servers, choices: Choices) {
  const ids = Array.from({ length: Number(choices["nodes"]) }, (_, i) => `n${i}`);
  const { nodes: others, greetings, rate, ...workload } = workloadSetup(choices, ids, sources);
  const config: GuestConfig = {
    greetings,
    nodes: new Set([...ids, ...others.map(({ id }) => id)]),
    refill: refillFor(ids.length, rate),
  };
  const nodes = [...ids.map((id) => ({ id, kind: "server", behavior, config })), ...others];
  const clients = others.filter(({ kind }) => kind === "client");
  const homes = new Map(clients.map(({ id }, i) => [id, ids[i % ids.length]!]));
  // A program that never looks at the whole cluster sends only to its neighbors.
  const neighbors =
    sources.length === 0 || sources.some((text) => /\b(peers|ids|node_ids)\b/.test(text))
      ? undefined
      : (greetings[0]?.["topology"] as Readonly<Record<NodeId, readonly NodeId[]>> | undefined);
  const between = { latency: serverLatency(choices) };
  const nearby = { latency: { type: "uniform", low: MIN_LATENCY, high: MILLISECOND } } as const;
  return {
    timers: [TIMER],
    faults: {
      ...DEFAULT_FAULTS,
      crash: choices["crashes"] === "on",
      duplication: 0,
      drift: 0,
      only: "server",
    },
    ...workload,
    nodes,
    links(from: NodeSpec, to: NodeSpec) {
      if (from.kind === "server") return to.kind === "server" ? between : nearby;
      // A service answers a client directly when a server forwards the client's request.
      return to.kind === "server" || (from.kind === "service" && to.kind === "client")
        ? nearby
        : null;
    },
    // A client talks to its own server, unless a script says `via` or another node answers in that server's place.
    isSpareLink: (a: NodeId, b: NodeId) =>
      neighbors?.[a] && neighbors[b]
        ? !neighbors[a].includes(b)
        : homes.has(a) !== homes.has(b) && homes.get(a) !== b && homes.get(b) !== a,
    ...layoutsOf(nodes),
    ...(clients.length <= CLIENT_NAMES.length && {
      names: Object.fromEntries(clients.map(({ id }, i) => [id, CLIENT_NAMES[i]!])),
    }),
    renderers: {
      server: renderer,
      client: {
        ...plainRenderer("user", "client"),
        narrate: narrateClientEvent,
        answer: showAnswer,
      },
      service: plainRenderer("database", "service"),
    },
  };
}
