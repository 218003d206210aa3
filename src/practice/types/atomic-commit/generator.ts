/** Generates and grades questions about the termination protocols of 2PC and 3PC (BHG 1987, ch. 7). */
import { listOf } from "../../../sim/text/plural.ts";
import type { NodeState } from "#sdk";
import { scenario } from "../../../lessons/three-phase-commit/scenario.ts";
import type { Progress } from "../../../protocols/three-phase-commit/participant.ts";
import type { CoordinatorRecord } from "../../../protocols/two-phase-commit/coordinator-state.ts";
import type { ParticipantRecord } from "../../../protocols/two-phase-commit/participant-state.ts";
import { keepDrawing, type Random } from "../../random.ts";
import { Director, nodeIds } from "../../director.ts";
import { gradeParts, markOf, type Generator } from "../../generator.ts";
import type { Draft } from "../../problem.ts";
import { OUTCOMES, type Answer, type LogRecord, type Outcome, type Question } from "./question.ts";
import { explain, hasDecided } from "./reasons.ts";

type Protocol = Question["protocol"];

const COORDINATOR = "tm";
/** Every participant that can decide does so within this many simulated ms of the crash. */
const SETTLED = 3_000;

const RULES: Readonly<Record<Protocol, { setting: string; summary: string }>> = {
  "2PC": {
    setting:
      "This is two-phase commit with cooperative termination, so participants ask each other.",
    summary:
      "A participant that voted yes can’t decide alone. It needs a peer that knows the decision or never voted, and otherwise it blocks.",
  },
  "3PC": {
    setting:
      "This is three-phase commit without quorums, so a silent node is presumed to have crashed.",
    summary:
      "Each group finishes on its own. It follows any decision that it finds, commits if a member has a pre-commit, and otherwise aborts. After a partition, groups can therefore disagree.",
  },
  E3PC: {
    setting: "This is three-phase commit with quorums (E3PC), which counts only the participants.",
    summary:
      "A group follows any decision that it finds, and aborts if a member never voted. Otherwise, it needs a majority of the participants, and then commits only if a member has a pre-commit.",
  },
};

const statusOf = ({ disk }: NodeState) =>
  (disk["log"] as readonly ParticipantRecord[] | undefined)?.[0]?.status;

/** Reads a node's log from its disk. */
function logOf(node: NodeState): LogRecord[] {
  const { disk } = node;
  if (node.spec.id === COORDINATOR) {
    const { decision } = (disk["log"] as readonly CoordinatorRecord[])[0]!;
    const preCommit: LogRecord[] = disk["preCommitted"] ? ["pre-commit"] : [];
    return ["start", ...preCommit, ...(decision ? [decision] : [])];
  }
  const status = statusOf(node);
  if (status === undefined) return [];
  const isCommittable = (disk["progress"] as Progress | undefined)?.stance === "committable";
  const preCommit: LogRecord[] = isCommittable ? ["pre-commit"] : [];
  return ["yes", ...preCommit, ...(status === "commit" || status === "abort" ? [status] : [])];
}

/** Starts a transaction, and crashes the coordinator when one of its broadcasts has reached only some participants. */
function crashCoordinator(
  run: Director,
  random: Random,
  ids: readonly string[],
  broadcast: string,
) {
  const isSent = (type: string) => () => run.inFlight(type).length > 0;
  run.act("client c1 book mon");
  if (broadcast === "Abort") {
    run.waitFor(isSent("Yes"), 500);
    run.deliverOnly([random.pick(run.inFlight("Yes"))], []);
  }
  run.waitFor(isSent(broadcast), 1_000);
  const reached = broadcast === "VoteReq" ? ids.length - 1 : random.int(1, 2);
  run.deliverOnly(run.inFlight(broadcast), random.shuffle(ids).slice(0, reached));
  run.act(`crash ${COORDINATOR}`);
  run.wait(200);
}

/** Returns a problem in which an undecided participant ends up with `wanted`. */
function draw(random: Random, protocol: Protocol, wanted: Outcome): Draft<Question, Answer> | null {
  const ids = nodeIds("p", random.int(4, 5));
  const run = new Director(scenario, [
    `set protocol ${protocol}`,
    `set participants ${ids.length}`,
    "set workload off",
    "latency all 100ms",
  ]);
  const deciding =
    protocol === "2PC" ? ["Commit"] : ["PreCommit", "PreCommit", "PreCommit", "Commit"];
  crashCoordinator(run, random, ids, random.pick(["VoteReq", "Abort", ...deciding]));
  const running = random.shuffle(ids);
  const down = running.splice(0, random.int(0, 1));
  const split = random.chance(0.75) ? random.int(1, running.length - 1) : running.length;
  const groups = [running.slice(0, split).sort(), running.slice(split).sort()].filter(
    ({ length }) => length > 0,
  );
  run.act(...down.map((id) => `crash ${id}`));
  // The crashed nodes get a side too, so that the canvas doesn't draw the partition through them.
  if (groups.length > 1) run.isolate(groups[0]!, [COORDINATOR, ...ids]);

  const describe = (id: string) => ({ name: run.nameOf(id), log: logOf(run.world.node(id)) });
  const question: Question = {
    protocol,
    crashed: [COORDINATOR, ...down].map(describe),
    groups: groups.map((group) => group.map(describe)),
  };
  const nodes = groups.flat().map((id) => ({ id, ...describe(id) }));
  const undecided = nodes.filter((node) => !hasDecided(node));
  if (undecided.length < 2) return null;
  const outcomeOf = (id: string): Outcome =>
    OUTCOMES.find((outcome) => outcome === statusOf(run.world.node(id))) ?? "wait";

  const names = undecided.map(({ name }) => name);
  run.say(`The coordinator is down, and ${listOf(names)} don’t know the decision.`, names);
  let waiting = undecided;
  for (let elapsed = 0; elapsed < SETTLED && waiting.length > 0; elapsed += 100) {
    run.wait(100);
    for (const node of waiting.filter(({ id }) => outcomeOf(id) !== "wait"))
      run.say(explain(question, node, outcomeOf(node.id)), [node.name]);
    waiting = waiting.filter(({ id }) => outcomeOf(id) === "wait");
  }
  // A participant that nobody ever asks about the transaction has nothing to decide.
  if (waiting.some(({ log }) => log.length === 0)) return null;
  if (!undecided.some(({ id }) => outcomeOf(id) === wanted)) return null;
  for (const node of waiting) run.say(explain(question, node, "wait"), [node.name]);
  run.wait(300);
  return {
    task: "Does each running participant commit, abort, or wait?",
    instructions: `${RULES[protocol].setting} These are the logs just after the coordinator crashed. No crashed node restarts${groups.length > 1 ? ", and the partition doesn’t heal" : ""}.`,
    question,
    solution: Object.fromEntries(nodes.map(({ id, name }) => [name, outcomeOf(id)])),
    worked: run.worked({
      summary: RULES[protocol].summary,
      places: [
        { id: COORDINATOR, x: down.length > 0 ? 0.3 : 0.5, y: 0.1 },
        ...down.map((id) => ({ id, x: 0.7, y: 0.1 })),
        // The running participants form an arc, group by group, so that one line can separate the groups.
        ...nodes.map(({ id }, i) => {
          const side = (2 * i) / (nodes.length - 1) - 1;
          return { id, x: 0.5 + 0.42 * side, y: 0.88 - 0.4 * side * side };
        }),
      ],
      pace: 0.5,
    }),
  };
}

export const generator: Generator<Question, Answer> = {
  generate(random, lesson) {
    const protocol = lesson === "two-phase-commit" ? "2PC" : random.pick(["3PC", "E3PC"] as const);
    // Without quorums, a participant that has never crashed doesn't block.
    const wanted = random.pick(protocol === "3PC" ? OUTCOMES.slice(0, 2) : OUTCOMES);
    return keepDrawing(() => draw(random, protocol, wanted));
  },
  grade: ({ question, solution }, answer) =>
    gradeParts(
      question.groups.flat().map((node) => ({
        id: node.name,
        mark: markOf(answer[node.name] === solution[node.name]),
        mistake: explain(question, node, solution[node.name]!),
        // Reading a decision from a log is worth less than working it out.
        weight: hasDecided(node) ? 0.5 : 1,
      })),
      "A participant can go only by the logs that it can reach.",
    ),
};
