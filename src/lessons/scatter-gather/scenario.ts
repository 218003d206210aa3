/** A client, the root of a search, and up to a hundred leaves. */
import {
  afterMs,
  clientTimers,
  defineClient,
  nodeGroup,
  lesson,
  MINUTE,
  pick,
  definePresets,
  SECOND,
  uniformMs,
  DEFAULT_FAULTS,
  numberOf,
  type ClientConfig,
} from "#sdk";
import counterexamples from "./counterexamples.json" with { type: "json" };
import { parameters, rules } from "../../protocols/scatter-gather/text.ts";
import { presetTexts } from "./text.ts";
import { lab } from "./lab.ts";
import {
  explanations,
  HOP_MS,
  latency,
  lostShards,
  odds,
  searches,
  tail,
} from "../../protocols/scatter-gather/metrics.ts";
import { merge, timeline } from "../../protocols/scatter-gather/figure.ts";
import {
  basicLibrary,
  countingLibrary,
  library,
  libraryOnBudget,
} from "../../protocols/scatter-gather/library.ts";
import { LEAF, leaf } from "../../protocols/scatter-gather/leaf.ts";
import {
  bothReplicasQueried,
  everySearchEnds,
  honestResult,
} from "../../protocols/scatter-gather/invariants.ts";
import { searchesServed } from "../../protocols/scatter-gather/progress.ts";
import { validateSettings } from "../../protocols/scatter-gather/settings.ts";
import { ROOT, root, USER } from "../../protocols/scatter-gather/root.ts";
import { firstReplica, shardsUpTo } from "../../protocols/scatter-gather/shards.ts";
import { legend, renderersFor } from "../../protocols/scatter-gather/view.ts";

const WORDS = ["cats", "owls", "ships"];

const client = defineClient({
  initialState: () => ({}),
  nextOperation: (_, random) => ({ f: "search", key: pick(random, WORDS) }),
});

/** The client never resends a search, because its overall timeout is shorter than one attempt. */
const config: ClientConfig = {
  servers: ROOT,
  thinkLow: SECOND / 2,
  thinkHigh: SECOND,
  attempt: MINUTE,
  timeout: 5 * SECOND,
  retry: SECOND,
};

const HELPERS = ["Finn", "Zoe", "Sam", "Ivy"];

/** Creates the nodes, their renderers, and their names, with the leaves in rows below the root. */
function withServers(count: number) {
  const ids = shardsUpTo(count).map(firstReplica);
  const [columns, first] = count > 10 ? [count > 40 ? 20 : 10, 0.34] : [count, 0.72];
  const positionAt = (i: number) => ({
    x: 0.02 + (0.96 * ((i % columns) + 0.5)) / columns,
    y: first + 0.15 * Math.floor(i / columns),
  });
  const leaves = Object.fromEntries(ids.map((id, i) => [id, positionAt(i)]));
  return {
    nodes: [
      { id: USER, kind: "client", behavior: client, config },
      { id: ROOT, kind: ROOT, behavior: root },
      ...nodeGroup(ids, { kind: LEAF, behavior: leaf }),
    ],
    layout: { [USER]: { x: 0.14, y: 0.05 }, [ROOT]: { x: 0.5, y: 0.05 }, ...leaves },
    portrait: { [USER]: { x: 0.02, y: 0.02 }, [ROOT]: { x: 0.8, y: 0.02 }, ...leaves },
    renderers: renderersFor(count),
    names: {
      [USER]: "Alice",
      [ROOT]: "Root",
      ...Object.fromEntries(ids.map((id, i) => [id, `Leaf ${i + 1}`])),
    },
    childNames: {
      [ROOT]: "Fay",
      ...Object.fromEntries(ids.map((id, i) => [id, HELPERS[i] ?? `Helper ${i + 1}`])),
      "search cats": "Cat books",
      Shard: "Shelf",
      shard: "shelf",
      shards: "shelves",
      Spare: "Shelf",
      "Outage? Where?": "Thanks, helpers!",
      leaf: "helper",
      "slow leaf": "napping helper",
      hedged: "asked a friend",
      "best hits": "best books",
      Hedge: "Friend",
      hedge: "Help!",
      "have responded": "are back",
      "via hedge": "a friend helped",
      query: "question",
      queries: "questions",
      deadline: "time’s up",
      "hedged requests": "ask a friend",
      "hedged searches": "times she asked a friend",
      "Hedged requests": "Ask a friend",
    },
  };
}

export const scenario = lesson({
  id: "scatter-gather",
  emblems: { root: "magnifying-glass-tilted-left", leaf: "books" },
  ...withServers(4),
  variant: ({ servers }) => withServers(numberOf(servers)),
  links: (from, to) =>
    from.id === ROOT || to.id === ROOT ? { latency: uniformMs(...HOP_MS) } : null,
  parameters,
  validateSettings,
  childFaces: { girl: ["Fay", "Zoe", "Ivy"], boy: ["Finn", "Sam"] },
  lab,
  rules,
  violations: {
    "honest-result": ["A result was wrong", "The answer was wrong!"],
    "both-replicas-asked": [
      "The root gave up without trying a replica",
      "She didn’t ask the other helper!",
    ],
    "every-search-ends": ["A search got stuck", "The librarian got stuck!"],
  },
  monitors: [honestResult, bothReplicasQueried, everySearchEnds, searchesServed(config.timeout)],
  metrics: [
    latency,
    timeline,
    merge,
    library,
    basicLibrary,
    countingLibrary,
    libraryOnBudget,
    searches,
    odds,
    tail,
    lostShards,
    ...explanations,
  ],
  board: { figure: "timeline", side: "below" },
  dashboard: ["latency"],
  faults: { ...DEFAULT_FAULTS, stall: true, down: 2 },
  operations: [{ f: "search", label: "search", arguments: ["key"] }],
  keys: WORDS,
  timers: [...clientTimers, "hedgeDelay", "deadline", "stall"],
  legend,
  presets: definePresets(presetTexts, {
    straggler: (world) => ["pause s2", afterMs(world, 4_000, "resume s2")],
    "lost-shard": (world) =>
      ["s2", "s3"].flatMap((id) => [`crash ${id}`, afterMs(world, 6_000, `restart ${id}`)]),
    hundred: ["set servers 100", "rule hedge off"],
  }),
  pace: 0.25,
  recovery: 10 * SECOND,
  counterexamples,
});
