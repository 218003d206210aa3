/** Shows who has which chunk and who is uploading, and compares the distribution time with the bounds from Kurose and Ross. */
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
  contextOf,
  currentMetric,
  faultInStep,
  formulaNote,
  numberOf,
  type Bar,
  type Figure,
  type Micros,
  type NodeState,
  type TableCell,
  type World,
} from "#sdk";
import { chunksIn, countOf, every, has, isWhole } from "./bitfield.ts";
import type { logEvents } from "./text.ts";
import { PEER, SERVER, type NodeConfig, type Piece, type SwarmNode } from "./state.ts";
import { copyTimeOf, FEW_CHUNKS } from "./swarm.ts";

const peers = nodeSelectors<SwarmNode>(PEER);
const configOf = ({ spec }: NodeState): NodeConfig => spec.config as NodeConfig;
const bitfieldOf = (node: NodeState): string => peers.contextOrDisk(node).have ?? "0";
const chunksOf = ({ settings }: World): number => numberOf(settings.parameters["chunks"]);
const chunksInFlight = (world: World): number[] =>
  [...world.packets.values()].flatMap(({ message }) =>
    message.type === "Piece" ? [(message as Piece).chunk] : [],
  );

/** Draws an arrow for each upload in progress. */
export const uploads = figureMetric("uploads", ({ nodes }) => ({
  type: "arrows",
  arrows: nodes.flatMap((node) => {
    const { to = null, chunk = null } = contextOf<SwarmNode>(node) ?? {};
    return to === null || chunk === null
      ? []
      : [{ from: node.spec.id, to, tone: "leader" as const }];
  }),
}));

/** Draws the average progress of the peers that upload and of the free riders, for a swarm too big to list. */
function progressBars(world: World): Figure {
  const groups = [
    ["peer", "Peers"],
    ["free rider", "Free riders"],
  ] as const;
  return {
    type: "bars",
    title: "How much of the file they have",
    direction: "rows",
    max: 1,
    bars: groups.flatMap(([role, label]): Bar[] => {
      const group = peers.all(world).filter((node) => configOf(node).role === role);
      if (group.length === 0) return [];
      const stored = group.reduce((sum, node) => sum + countOf(bitfieldOf(node)), 0);
      const fraction = stored / (group.length * chunksOf(world));
      const tone = role === "peer" ? "follower" : "candidate";
      return [{ label, value: fraction, text: `${Math.round(100 * fraction)}%`, tone }];
    }),
  };
}

export const chunkTable = figureMetric("chunks", (world) => {
  if (chunksOf(world) > FEW_CHUNKS || world.nodes.length > 11) return progressBars(world);
  const chunks = Array.from({ length: chunksOf(world) }, (_, i) => i + 1);
  const running = world.nodes.filter(({ status }) => status !== "crashed");
  const inFlight = chunksInFlight(world);
  const missing = chunks.filter(
    (chunk) =>
      !inFlight.includes(chunk) &&
      !running.some((node) => node.spec.id === SERVER || has(bitfieldOf(node), chunk)),
  );
  const copiesOf = (chunk: number): TableCell => {
    const { length } = running.filter((it) => it.spec.id !== SERVER && has(bitfieldOf(it), chunk));
    if (missing.includes(chunk)) return { text: "0", tone: "traitor" };
    return { text: String(length), ...(length === 1 && { tone: "leader" }) };
  };
  return {
    type: "table",
    title: "Who has which chunk",
    rows: [
      ...peers.all(world).map((node) => {
        const { have = "" } = peers.contextOrDisk(node);
        const cellOf = (chunk: number): TableCell => {
          const text = String(chunk);
          if (has(have, chunk))
            return { text, tone: "client", ...(node.status === "crashed" && { state: "gone" }) };
          return { text: " ", state: "open" };
        };
        return { label: node.spec.id, cells: chunks.map(cellOf) };
      }),
      { label: "Copies", cells: chunks.map(copiesOf) },
    ],
  };
});

/** Returns how many of these chunks can't get to a peer along any path of running nodes that upload. */
function countUnreachable(world: World, peer: NodeState, wanted: readonly number[]): number {
  const server = world.node(SERVER);
  const isSharing = world.settings.parameters["sharing"] === "on";
  const isCut = (from: NodeState, to: NodeState) => world.network.link(from.index, to.index)?.cut;
  const canUpload = (from: NodeState, to: NodeState): boolean =>
    from.status === "up" &&
    configOf(from).role !== "free rider" &&
    !isCut(from, to) &&
    !isCut(to, from);
  let missing = wanted;
  // A set also iterates over the entries that the loop adds, so this is a breadth-first search.
  const sources = new Set([peer]);
  for (const node of sources) {
    if (canUpload(server, node)) return 0;
    const have = bitfieldOf(node);
    missing = missing.filter((chunk) => !has(have, chunk));
    if (missing.length === 0 || !isSharing) break;
    for (const id of configOf(node).neighbors)
      if (canUpload(world.node(id), node)) sources.add(world.node(id));
  }
  return missing.length;
}

/** Finds the first running peer that can't finish its download, and counts the chunks that it can't get. */
export const unreachable = currentMetric("unreachable", (world) => {
  const inFlight = chunksInFlight(world);
  const wanted = chunksIn(every(chunksOf(world))).filter((chunk) => !inFlight.includes(chunk));
  let count = 0;
  for (const peer of peers.all(world))
    if (peer.status === "up") count ||= countUnreachable(world, peer, wanted);
  return [metricValue("unreachable", "chunks out of a peer’s reach", count)];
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
  /** About sixty snapshots over the course of a download. */
  readonly samples: readonly Stored[];
}

/** Returns the unit of time that one simulated second represents. */
const unitOf = (world: World) => (chunksOf(world) > FEW_CHUNKS ? "minutes" : "seconds");

const seconds = (time: Micros): number => Math.round((10 * time) / SECOND) / 10;

/** Returns the lower bound, in µs, on the time for `count` peers to get the file if `uploading` of them upload. */
function boundOf(world: World, count: number, uploading: number): Micros {
  const server = numberOf(world.settings.parameters["uplink"]);
  return copyTimeOf(chunksOf(world)) * Math.max(1 / server, count / (server + uploading));
}

/** Summarizes the download. `took` is the time at which the last peer finished, or null until then. */
function summarize(state: Progress, world: World) {
  const all = peers.all(world);
  const riders = all.filter((node) => configOf(node).role === "free rider").length;
  const done = all.filter((node) => isWhole(bitfieldOf(node))).length;
  // Once peers have uploaded anything, the bound for the server alone no longer applies.
  const helped = state.fromServer < state.received;
  const uploading =
    helped || world.settings.parameters["sharing"] === "on" ? all.length - riders : 0;
  const took = done === all.length ? seconds(state.at) : null;
  const bound = seconds(boundOf(world, all.length, uploading));
  return { count: all.length, riders, done, took, bound };
}

export const progress = defineChecks<typeof logEvents>().defineMetric<Progress>({
  id: "time",
  // The bars and plots describe the whole download, so they stay true after it ends.
  current: true,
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
          .reduce((sum, node) => sum + countOf(bitfieldOf(node)), 0);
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
      percentValue("server", "chunks from the server", state.fromServer, state.received, {
        measuredAt: state.at,
      }),
      metricValue("took", `${unitOf(world)} to finish`, took, { measuredAt: state.at }),
      computedValue("bound", "lower bound", bound, state.fault),
    ];
  },
  figure(state, world) {
    const { count, took, bound } = summarize(state, world);
    const bar = (label: string, value: number): Bar => ({ label, value, text: value.toFixed(1) });
    const measured: Bar = {
      ...bar("this run", took ?? seconds(world.time)),
      tone: "leader",
      ...(took === null && { state: "open" }),
    };
    const alone = seconds(boundOf(world, count, 0));
    const bounds: Bar[] = [{ ...bar("best possible", bound), tone: "follower" }];
    if (bound < alone) bounds.push({ ...bar("no help", alone), state: "idle" });
    const fromServer = Math.round((100 * state.fromServer) / Math.max(1, state.received));
    return {
      type: "bars",
      title: `Time to share the file, in ${unitOf(world)}`,
      direction: "columns",
      // The scale depends only on the server, so it's the same with and without the peers' help.
      max: 1.25 * alone,
      bars: [measured, ...(state.fault === null ? bounds : [])],
      below:
        state.fault === null ? `${fromServer}% came from the server.` : formulaNote(state.fault),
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
        title: "Time until every peer has the file",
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
          {
            ...publishedSeries("swarm", "swarm", "line", bounds(1)),
            tone: "follower",
          },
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
                  tone: "candidate" as const,
                },
              ]),
        ],
      },
    ];
  },
});
