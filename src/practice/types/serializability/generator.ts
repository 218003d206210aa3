/** Is this schedule serializable? The schedule comes from a database that releases each lock right away. */
import { listOf } from "../../../sim/text/plural.ts";
import { readNotation } from "../../../checker/formats/notation/index.ts";
import { conflictSerializable } from "../../../checker/offline/schedules/conflicts.ts";
import { scenario } from "../../../lessons/two-phase-locking/scenario.ts";
import { isWrite, type Txn } from "../../../protocols/two-phase-locking/messages.ts";
import { PROGRAMS as STATEMENTS } from "../../../protocols/two-phase-locking/programs.ts";
import { MILLISECOND } from "../../../sim/time.ts";
import { keepDrawing } from "../../random.ts";
import { gradeParts, markOf, type Generator, type Part } from "../../generator.ts";
import { play, unobserved } from "../../play.ts";
import {
  possibleEdges,
  type Access,
  type Anomaly,
  type Answer,
  type Question,
} from "./question.ts";

const UNOBSERVED = unobserved(scenario);

const PEOPLE = ["alice", "bob", "carol"];
const PROGRAMS = ["deposit", "total", "save", "withdraw"];

/** For each anomaly, the pairs of programs that can cause it, and what it means. */
const ANOMALIES: Readonly<Record<Anomaly, { pairs: readonly string[]; text: string }>> = {
  "lost-update": {
    pairs: ["deposit deposit", "deposit save", "deposit withdraw"],
    text: "a lost update: one transaction writes an account between another’s read and write of it",
  },
  "read-skew": {
    pairs: ["total save", "total withdraw"],
    text: "read skew: one transaction reads one account before another’s transfer, and the other account after it",
  },
  "write-cycle": {
    pairs: ["save withdraw", "save save", "withdraw withdraw"],
    text: "a write cycle: two transactions write the two accounts in opposite orders",
  },
};

/** The time between two statements at the server, and the time of the first one, in simulated ms. */
const SLOT = 350;
const START = 400;

export const generator: Generator<Question, Answer> = {
  generate(random) {
    const anomaly = random.chance(0.5) ? null : random.pick(Object.keys(ANOMALIES) as Anomaly[]);
    return keepDrawing(() => {
      const pair = anomaly
        ? random.pick(ANOMALIES[anomaly].pairs).split(" ")
        : [random.pick(PROGRAMS), random.pick(PROGRAMS)];
      const programs = random.shuffle([...pair, random.pick(PROGRAMS)]);
      const turns = random.shuffle([0, 0, 1, 1, 2, 2]);
      // A schedule in which the transactions barely interleave is too easy.
      if (turns.filter((turn, i) => turn === turns[i + 1]).length > 1) return null;
      // Running a script takes far longer than inspecting its plan, so only a suitable plan is run.
      const transactions = PEOPLE.map((id) => scenario.names![id]!);
      if (!graphOf({ transactions, schedule: planOf(programs, turns) }, programs, anomaly))
        return null;
      const played = play(
        UNOBSERVED,
        scriptOf(programs, turns),
        (START + 6 * SLOT + 200) * MILLISECOND,
      );
      const logged = played.events.flatMap((event) =>
        event.type === "log" && ["read", "wrote"].includes(event.data.name)
          ? [
              {
                at: event.time,
                name: event.data.name,
                ...(event.data.data as { txn: Txn; key: string }),
              },
            ]
          : [],
      );
      const schedule = logged.map(({ txn, name, key }): Access => ({
        transaction: PEOPLE.indexOf(txn.by),
        kind: name === "read" ? "read" : "write",
        key,
      }));
      const question = { transactions, schedule };
      const { edges, cycles } = graphOf(question, programs, anomaly)!;
      const order = serialOrder(schedule);
      if (!order && !anomaly) return null;
      const names = (ids: readonly number[]): string[] =>
        ids.map((id) => question.transactions[id]!);
      const summary = anomaly
        ? `The graph has the cycle ${names([cycles[0]!.from, cycles[0]!.to, cycles[0]!.from]).join(" → ")}, so no serial order is equivalent. This is ${ANOMALIES[anomaly].text}.`
        : `The graph has no cycle, so the schedule is equivalent to the serial order ${names(order!).join(", ")}.`;
      const steps = schedule.map((access, i) => {
        const added = edges.filter(({ from, to }) => conflictOf(question, from, to)![1] === access);
        const list = listOf(added.map(({ from, to }) => names([from, to]).join(" → ")));
        const earlier = listOf(
          added.map(({ from, to }) => describe(question, conflictOf(question, from, to)![0])),
        );
        const effect =
          added.length > 0 ? ` after ${earlier}, which adds ${list}` : ", which adds no new edge";
        const text = `${question.transactions[access.transaction]} ${access.kind}s ${access.key}${effect}.`;
        return { at: logged[i]!.at, text, focus: [`step ${i}`, ...added.map(({ id }) => id)] };
      });
      return {
        task: "Draw the precedence graph, and decide whether the schedule is conflict serializable.",
        instructions:
          "Three transactions run without holding locks, and all of them commit. Select an arrow in the graph to add or remove that edge.",
        question,
        solution: {
          edges: edges.map(({ id }) => id),
          verdict: anomaly ? "no" : "yes",
          order: order ?? [],
          anomaly,
        },
        worked: played.worked({ summary, steps, pace: 0.25 }),
      };
    });
  },

  grade({ question, solution }, answer) {
    const name = (id: number): string => question.transactions[id]!;
    const asked = possibleEdges(question).filter(({ id }) =>
      [...answer.edges, ...solution.edges].includes(id),
    );
    const parts = asked.map(({ id, from, to }): Part => {
      const conflict = conflictOf(question, from, to);
      const edge = `${name(from)} → ${name(to)}`;
      const mistake = conflict
        ? `${describe(question, conflict[0])} comes before ${describe(question, conflict[1])}, so the graph needs ${edge}.`
        : `There’s no edge ${edge}, because no step of ${name(from)}’s conflicts with a later step of ${name(to)}’s.`;
      return {
        id,
        mark: markOf(answer.edges.includes(id) === (conflict !== null)),
        mistake,
        weight: 2 / asked.length,
      };
    });
    if (answer.verdict !== solution.verdict) {
      const mistake = solution.anomaly
        ? "The graph has a cycle, so the schedule isn’t conflict serializable."
        : "The graph has no cycle, so the schedule is conflict serializable.";
      parts.push({ id: "verdict", mark: "wrong", mistake, weight: 2 });
    } else if (solution.anomaly) {
      const mistake = `The anomaly is ${ANOMALIES[solution.anomaly].text}.`;
      parts.push(
        { id: "verdict", mark: "right" },
        { id: "anomaly", mark: markOf(answer.anomaly === solution.anomaly), mistake },
      );
    } else {
      const { order } = answer;
      const backward = possibleEdges(question).find(
        ({ id, from, to }) =>
          solution.edges.includes(id) && order.indexOf(from) > order.indexOf(to),
      );
      const mistake =
        order.length < PEOPLE.length
          ? "The serial order has to include every transaction."
          : backward &&
            `${name(backward.from)} has to come before ${name(backward.to)} in the serial order.`;
      parts.push(
        { id: "verdict", mark: "right" },
        { id: "order", mark: markOf(!mistake), mistake: mistake ?? "" },
      );
    }
    return gradeParts(
      parts,
      solution.anomaly
        ? "A cycle rules out every serial order."
        : "Your serial order follows every edge.",
    );
  },
};

/** Returns the schedule that the programs produce if they take these turns. */
function planOf(programs: readonly string[], turns: readonly number[]): Access[] {
  return turns.map((transaction, i) => {
    const statement = STATEMENTS[programs[transaction]!]!([], "")[
      turns.indexOf(transaction) === i ? 0 : 1
    ]!;
    return { transaction, kind: isWrite(statement) ? "write" : "read", key: statement.key };
  });
}

/** Returns the precedence graph if it has two or more edges, and its only two-edge cycle is the wanted anomaly. */
function graphOf(question: Question, programs: readonly string[], anomaly: Anomaly | null) {
  const edges = possibleEdges(question).filter(({ from, to }) => conflictOf(question, from, to));
  const cycles = edges.filter(({ from, to }) => from < to && conflictOf(question, to, from));
  const found = cycles.map(({ from, to }) => {
    const pairs = [`${programs[from]} ${programs[to]}`, `${programs[to]} ${programs[from]}`];
    return Object.entries(ANOMALIES).find(([, kind]) =>
      kind.pairs.some((pair) => pairs.includes(pair)),
    )![0];
  });
  return edges.length >= 2 && found.join() === (anomaly ?? "") ? { edges, cycles } : null;
}

/** Returns a script in which the server runs the people's statements in this order. A slow reply delays the next one. */
function scriptOf(programs: readonly string[], turns: readonly number[]): string[] {
  const lines = turns.flatMap((turn, i) => {
    const next = turns.indexOf(turn, i + 1);
    const start = `at ${START + SLOT * i - 100}ms`;
    const latency = `${start} latency s1>${PEOPLE[turn]} ${next < 0 ? 100 : SLOT * (next - i) - 100}ms`;
    return next < 0 ? [latency] : [latency, `${start} client ${PEOPLE[turn]} ${programs[turn]}`];
  });
  return [
    "set workload off",
    "set servers one",
    "rule hold-until-commit off",
    "latency all 100ms",
    ...lines,
  ];
}

/** Returns the first pair of conflicting steps that orders one transaction before another, or null if there is none. */
function conflictOf(
  { schedule }: Question,
  from: number,
  to: number,
): readonly [Access, Access] | null {
  for (const [i, later] of schedule.entries()) {
    const earlier = schedule
      .slice(0, i)
      .find(
        ({ transaction, key, kind }) =>
          transaction === from && key === later.key && (kind === "write" || later.kind === "write"),
      );
    if (earlier && later.transaction === to) return [earlier, later];
  }
  return null;
}

/** Asks the checker for an equivalent serial order. Returns null if there is none. */
function serialOrder(schedule: readonly Access[]): number[] | null {
  const steps = schedule.map(
    ({ kind, transaction, key }) => `${kind[0]}${transaction + 1}(${key})`,
  );
  const { history } = readNotation([`${steps.join(" ")} c1 c2 c3`]);
  const { witness } = conflictSerializable(history);
  return witness?.map((id) => Number(history.operations[id]!.name!.slice(1)) - 1) ?? null;
}

function describe({ transactions }: Question, { transaction, kind, key }: Access): string {
  return `${transactions[transaction]}’s ${kind} of ${key}`;
}
