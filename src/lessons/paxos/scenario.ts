/**
 * Two proposers compete to get five acceptors with slow disks to choose a value, and two learners wait for the
 * result.
 */
import { lesson, SECOND, uniformMs, DEFAULT_FAULTS } from "#sdk";
import { pictures } from "../../protocols/paxos/factory.ts";
import { ballots } from "../../protocols/paxos/figure.ts";
import { consensus, p2c } from "../../protocols/paxos/invariants.ts";
import { memory } from "../../protocols/paxos/memory.ts";
import { acceptances, cost, decided, health } from "../../protocols/paxos/metrics.ts";
import { race, turns } from "../../protocols/paxos/race.ts";
import { paxosLegend, paxosRenderers, valueRenderers } from "../../protocols/paxos/view.ts";
import { ACCEPTOR } from "../../protocols/paxos/selectors.ts";
import counterexamples from "./counterexamples.json" with { type: "json" };
import { presets } from "./presets.ts";
import { topology } from "./topology.ts";
import { parameters, rules } from "./text.ts";
import { lab } from "./lab.ts";

const named = (prefix: string, names: readonly string[]) =>
  Object.fromEntries(names.map((name, i) => [`${prefix}${i + 1}`, name]));

export const scenario = lesson({
  id: "paxos",
  emblems: { acceptor: "ballot-box-with-ballot", l1: "cook", l2: "convenience-store" },
  ...topology({ start: "self", proposers: "2", acceptors: "5", disks: "slow" }),
  variant: (choices) => ({
    ...topology(choices),
    renderers: choices["ballots"] === "hidden" ? valueRenderers : paxosRenderers,
  }),
  names: {
    ...named("p", ["Alice", "Bob", "Carol", "Dave", "Erin"]),
    ...named("a", "ABCDEFGHI".split("")),
    ...named("l", ["Kitchen", "Store"]),
  },
  childNames: {
    ...named("p", ["Mia", "Ben", "Nova", "Leo", "Ava"]),
    ...named("a", ["Owl", "Fox", "Cat", "Duck", "Bear", "Pig", "Hen", "Goat", "Mole"]),
    ...named("l", ["Grandma", "Grandpa"]),
    acceptor: "cook",
    ballot: "number",
    "What each acceptor did in each ballot": "What each cook said to each number",
    crashed: "asleep",
    partition: "wall",
    "cut link": "cut path",
    "cut links": "cut paths",
    "Tonight’s 10,000 jars": "The jam",
    "The jam factory": "One pot of jam",
    "Bug: a proposer ignores the reported value": "A cook who doesn’t listen",
    promised: "at least",
    chosen: "the winner",
    Chosen: "The winner",
    promises: "answers",
    highest: "biggest",
    "backing off": "waiting",
    Agreement: "One fruit only",
    "adopt the highest accepted": "go with the slates",
    "Adopt the highest accepted": "Go with the slates",
  },
  // Links connect acceptors to the other roles, and nothing else.
  links: (from, to) =>
    (from.kind === ACCEPTOR) === (to.kind === ACCEPTOR) ? null : { latency: uniformMs(115, 135) },
  parameters,
  rules,
  monitors: [...consensus, p2c],
  violations: {
    agreement: ["Two values were chosen (agreement violated)", "Two fruits won!"],
    validity: ["An unproposed value won (validity violated)", "No one asked for that fruit!"],
    "learned-is-chosen": [
      "A node learned a value that wasn’t chosen",
      "That fruit hadn’t really won!",
    ],
    progress: ["A learner waited too long for a value", "The news took too long!"],
    p2c: ["A proposal was unsafe", "Another fruit might have won already!"],
  },
  metrics: [acceptances, cost, decided, health, ballots, memory, race, turns, ...pictures],
  faults: { ...DEFAULT_FAULTS, stall: true, loss: 0.1, duplication: 0.1, down: 2 },
  renderers: paxosRenderers,
  legend: paxosLegend,
  presets,
  pace: 0.3,
  recovery: 16 * SECOND,
  childFaces: { girl: ["Mia", "Nova", "Ava", "Grandma"], boy: ["Ben", "Leo", "Grandpa"] },
  lab,
  counterexamples,
});
