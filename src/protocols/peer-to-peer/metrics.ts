/** Who has which chunk, and how long it takes until all have the file, beside the bounds of Kurose and Ross. */
import {
  axis,
  defineChecks,
  measuredSeries,
  metricValue,
  nodeSelectors,
  figureMetric,
  publishedSeries,
  SECOND,
  percentValue,
  computedValue,
  faultInStep,
  formulaNote,
  numberOf,
  type Micros,
  type NodeState,
  type TableCell,
  type World,
} from "#sdk";
import { countOf, has, isWhole } from "./bitfield.ts";
import type { logEvents } from "./text.ts";
import { PEER, SERVER, type NodeConfig, type SwarmNode } from "./state.ts";
import { copyTimeOf, FEW_CHUNKS } from "./swarm.ts";

const peers = nodeSelectors<SwarmNode>(PEER);
const configOf = ({ spec }: NodeState): NodeConfig => spec.config as NodeConfig;
const chunksOf = ({ settings }: World): number => numberOf(settings.parameters["chunks"]);

export const chunkTable = figureMetric("chunks", (world) => {
  if (chunksOf(world) > FEW_CHUNKS || world.nodes.length > 11) return null;
  const chunks = Array.from({ length: chunksOf(world) }, (_, i) => i + 1);
  return {
    type: "table",
    title: "Who has which chunk",
    columns: chunks.map(String),
    rows: peers.all(world).map((node) => {
      const { have = "", fetching = [] } = peers.contextOrDisk(node);
      const cellOf = (chunk: number): TableCell | null => {
        const text = String(chunk);
        if (has(have, chunk)) return { text, epoch: chunk };
        return fetching.some((download) => download.chunk === chunk)
          ? { text, state: "open" }
          : null;
      };
      return { label: node.spec.id, cells: chunks.map(cellOf) };
    }),
  };
});

/** Chunks stored so far by all peers that upload, and by all free riders. */
interface Stored {
  readonly at: Micros;
  readonly sharers: number;
  readonly riders: number;
}

interface Progress extends Stored {
  /** How many chunks were received from the server, and in all. These include chunks that a wiped disk has lost. */
  readonly fromServer: number;
  readonly received: number;
  /** Why the lower bound may not hold, or null. A crash or a cut only slows a download, so the bound survives those. */
  readonly fault: string | null;
  /** How it stood about sixty times in a whole download. */
  readonly samples: readonly Stored[];
}

/** What a simulated second stands for. */
const unitOf = (world: World) => (chunksOf(world) > FEW_CHUNKS ? "minutes" : "seconds");

const seconds = (time: Micros): number => Math.round((10 * time) / SECOND) / 10;

/** The least time in which so many peers can get the file, if so many of them upload. With none, it is that of the server alone. */
function boundOf(world: World, count: number, uploading: number): Micros {
  const server = numberOf(world.settings.parameters["uplink"]);
  return copyTimeOf(chunksOf(world)) * Math.max(1 / server, count / (server + uploading));
}

/** How it stands: `took` is when the last peer got its last chunk, null until then. */
function summarize(state: Progress, world: World) {
  const all = peers.all(world);
  const riders = all.filter((node) => configOf(node).role === "free rider").length;
  const done = all.filter((node) => isWhole(peers.contextOrDisk(node).have ?? "0")).length;
  // Once peers have helped, the time of the server alone is no bound any more.
  const helped = state.fromServer < state.received;
  const uploading =
    helped || world.settings.parameters["sharing"] === "on" ? all.length - riders : 0;
  const took = done === all.length ? seconds(state.at) : null;
  const bound = seconds(boundOf(world, all.length, uploading));
  return { count: all.length, riders, done, took, bound };
}

export const progress = defineChecks<typeof logEvents>().defineMetric<Progress>({
  id: "time",
  start: () => ({
    at: 0,
    sharers: 0,
    riders: 0,
    fromServer: 0,
    received: 0,
    fault: null,
    samples: [],
  }),
  on: {
    intervention(state, event, world) {
      // Only a timer that fires early or a fast clock makes an upload faster than its uplink allows.
      const mayHurry = ["fire", "drift"].includes(event.data.what.type);
      return mayHurry
        ? { ...state, fault: state.fault ?? faultInStep([event], world, () => null) }
        : state;
    },
    restart(state, { data, time: at }, world) {
      if (!data.wiped) return state;
      const stored = (role: NodeConfig["role"]) =>
        peers
          .all(world)
          .filter((node) => configOf(node).role === role)
          .reduce((sum, node) => sum + countOf(peers.contextOrDisk(node).have ?? "0"), 0);
      const [sharers, riders] = [stored("peer"), stored("free rider")];
      if (sharers === state.sharers && riders === state.riders) return state;
      return {
        ...state,
        at,
        sharers,
        riders,
        samples: [...state.samples, { at, sharers, riders }],
      };
    },
    log: {
      stored(before, { from }, { node, time: at }, world) {
        const rides = configOf(world.node(node)).role === "free rider";
        const sharers = before.sharers + Number(!rides);
        const riders = before.riders + Number(rides);
        const step = Math.ceil(((world.nodes.length - 1) * chunksOf(world)) / 60);
        const due = (sharers + riders) % step === 0;
        return {
          fault: before.fault,
          received: before.received + 1,
          at,
          sharers,
          riders,
          fromServer: before.fromServer + Number(from === SERVER),
          samples: due ? [...before.samples, { at, sharers, riders }] : before.samples,
        };
      },
    },
  },
  read(state, world) {
    const { done, took, bound } = summarize(state, world);
    return [
      metricValue("done", "peers with the file", done, { kind: "current" }),
      percentValue("server", "chunks from the server", state.fromServer, state.received),
      metricValue("took", `${unitOf(world)} for all`, took),
      computedValue("bound", "computed: at least", bound, state.fault),
    ];
  },
  figure(state, world) {
    const { count, done, took, bound } = summarize(state, world);
    const time = took === null ? `${done} so far` : took.toFixed(1);
    return {
      type: "table",
      title: `Until all ${count} peers have the file, in ${unitOf(world)}`,
      rows: [
        { label: "measured", cells: [{ text: time, tone: "leader" }] },
        { label: "at least", cells: [{ text: state.fault === null ? bound.toFixed(1) : "–" }] },
      ],
      ...(state.fault !== null && { note: formulaNote(state.fault) }),
    };
  },
  plots(state, world) {
    const { count, riders, took } = summarize(state, world);
    const samples = [{ at: 0, sharers: 0, riders: 0 }, ...state.samples, state];
    const curve = (group: "sharers" | "riders", size: number) =>
      samples.map((at) => [at.at / SECOND, (100 * at[group]) / (size * chunksOf(world))] as const);
    const sizes = Array.from({ length: 41 }, (_, i) => 1 + (i * (1.2 * count - 1)) / 40);
    const top = Math.max(took ?? 0, seconds(boundOf(world, Math.min(count, 30), 0)));
    const bounds = (shared: number) =>
      (state.fault === null ? sizes : []).map(
        (size) => [size, boundOf(world, size, shared * size) / SECOND] as const,
      );
    return [
      {
        id: "scaling",
        title: "Time until all have the file",
        ...(state.fault !== null && { note: formulaNote(state.fault) }),
        x: axis("peers", { from: 0 }),
        y: axis(unitOf(world), { from: 0 }),
        series: [
          publishedSeries(
            "alone",
            "server alone",
            "line",
            bounds(0).filter(([, time]) => time <= top),
          ),
          { ...publishedSeries("swarm", "swarm, at least", "line", bounds(1)), tone: "follower" },
          {
            ...measuredSeries("run", "this run", "points", took === null ? [] : [[count, took]]),
            tone: "leader",
          },
        ],
      },
      {
        id: "progress",
        title: "How much of the file a peer has, on average",
        x: axis(unitOf(world), { from: 0 }),
        y: axis("of the file", { unit: "%", from: 0, to: 100 }),
        series: [
          {
            ...measuredSeries("sharers", "peers", "line", curve("sharers", count - riders)),
            tone: "follower",
          },
          ...(riders === 0
            ? []
            : [
                {
                  ...measuredSeries("riders", "free riders", "line", curve("riders", riders)),
                  tone: "traitor" as const,
                },
              ]),
        ],
      },
    ];
  },
});
