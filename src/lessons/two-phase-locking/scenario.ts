/** Three roommates share a checking and a savings account, on one server or two. A tester can replace them. */
import {
  DEFAULT_FAULTS,
  definePresets,
  lesson,
  nodeGroup,
  numberOf,
  uniformMs,
  withVariants,
  workloadParameter,
  type Choices,
  type LessonVariant,
  type NodeSpec,
  type World,
} from "#sdk";
import { client } from "../../protocols/two-phase-locking/client.ts";
import { monitors } from "../../protocols/two-phase-locking/invariants.ts";
import { metrics } from "../../protocols/two-phase-locking/metrics.ts";
import { server } from "../../protocols/two-phase-locking/server.ts";
import { ACCOUNTS, tester } from "../../protocols/two-phase-locking/tester.ts";
import { parameters, rules } from "../../protocols/two-phase-locking/text.ts";
import { renderersWith } from "../../protocols/two-phase-locking/view.ts";
import counterexamples from "./counterexamples.json" with { type: "json" };
import { lab } from "./lab.ts";
import { childNames, operations, presetTexts } from "./text.ts";

const PEOPLE = nodeGroup(["alice", "bob", "carol"], { kind: "client", behavior: client });
const TESTER: NodeSpec = { id: "tester", kind: "tester", behavior: tester };
const NAMES = { alice: "Alice", bob: "Bob", carol: "Carol", tester: "Tester" };

function serverWith(id: string, accounts: readonly string[]): NodeSpec {
  const rows = Object.fromEntries(accounts.map((account) => [account, 100]));
  return { id, kind: "server", behavior: server, config: rows, disk: { rows } };
}

function variant({ servers, clients, rows }: Choices) {
  const isTested = clients !== "people";
  const isSplit = servers === "two" && !isTested;
  const accounts = ACCOUNTS.slice(0, isTested ? numberOf(rows) : 2);
  const banks = isSplit
    ? [serverWith("s1", ["checking"]), serverWith("s2", ["savings"])]
    : [serverWith("s1", accounts)];
  const above = isSplit
    ? { s1: { x: 0.22, y: 0.1 }, s2: { x: 0.78, y: 0.1 } }
    : { s1: { x: 0.5, y: 0.1 } };
  const stacked = isSplit
    ? { s1: { x: 0.3, y: 0.05 }, s2: { x: 0.7, y: 0.95 } }
    : { s1: { x: 0.5, y: 0.05 } };
  const people = {
    alice: { x: 0.08, y: 0.9 },
    bob: { x: 0.5, y: 0.9 },
    carol: { x: 0.92, y: 0.9 },
  };
  const between = {
    alice: { x: 0.08, y: 0.38 },
    bob: { x: 0.64, y: 0.38 },
    carol: { x: 0.08, y: 0.64 },
  };
  return {
    nodes: [...banks, ...(isTested ? [TESTER] : PEOPLE)],
    layout: { ...above, ...(isTested ? { tester: people.bob } : people) },
    portrait: { ...stacked, ...(isTested ? { tester: people.bob } : between) },
    names: { ...NAMES, s1: isSplit ? "East" : "Bank", s2: "West" },
    renderers: renderersWith(isTested ? accounts.length : isSplit ? 2 : 3),
    board: { figure: isTested ? "orders" : "graphs", side: "below" },
  } satisfies LessonVariant;
}

const together = (first: string, second: string) => (world: World) =>
  world.settings.parameters["clients"] === "people"
    ? [`client alice ${first}`, `client bob ${second}`]
    : [];

export const scenario = lesson({
  id: "two-phase-locking",
  ...withVariants([...parameters, workloadParameter], variant),
  emblems: { server: "bank" },
  links: (from, to) =>
    from.kind === "client" && to.kind === "client" ? null : { latency: uniformMs(80, 120) },
  validateSettings: ({ parameters: { clients, deadlocks } }) =>
    clients !== "people" && deadlocks === "wound-wait"
      ? "The tester counts deadlocks, so choose detection instead of wound-wait"
      : null,
  rules,
  monitors,
  metrics,
  operations,
  presets: definePresets(presetTexts, {
    deposits: together("deposit", "deposit"),
    deadlock: together("save", "withdraw"),
  }),
  faults: { ...DEFAULT_FAULTS, stall: true },
  childNames,
  counterexamples,
  violations: {
    "conflict-serializable": [
      "The schedule isn’t conflict serializable",
      "The turns got mixed up!",
    ],
  },
  lab,
});
