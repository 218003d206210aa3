/** Asks for the merge of two G-Counters or PN-Counters (Shapiro et al. 2011, specifications 6 and 7). */
import { listOf, pnCounterValue, type GCounter, type PNCounter } from "#sdk";
import type { Random } from "../../random.ts";
import { nodeIds } from "../../director.ts";
import { gradeParts, markOf } from "../../generator.ts";
import type { Draft, Grade } from "../../problem.ts";
import { VALUE, type Answer, type CounterQuestion } from "./question.ts";
import {
  finishMerge,
  gossip,
  PAIR,
  payloadAt,
  playMerge,
  startReplicas,
  update,
} from "./replicas.ts";

type Entry = CounterQuestion["entries"][number];

const REPLICAS = nodeIds("n", 3);

const explainEntry = ({ kind, by, counts }: Entry, merged: number): string =>
  `For ${by}’s ${kind}, the merge takes the maximum of ${listOf(counts)}, which is ${merged}.`;

function explainValue({ entries }: CounterQuestion, numbers: Answer["numbers"]): string {
  const terms = entries.map(
    ({ id, kind }) => `${kind === "increments" ? "+" : "−"} ${numbers[id]}`,
  );
  return `The value is ${terms.join(" ").slice(2)} = ${numbers[VALUE]}.`;
}

export function drawCounter(
  random: Random,
  form: CounterQuestion["form"],
): Draft<CounterQuestion, Answer> | null {
  const isSigned = form === "pn-counter";
  const key = isSigned ? "stock" : "likes";
  const run = startReplicas(key);
  const count = (replica: string, times: number): void => {
    for (let i = 0; i < times; i++)
      update(run, replica, `${isSigned && random.chance(0.35) ? "decrement" : "increment"} ${key}`);
  };
  for (const replica of REPLICAS) count(replica, random.int(1, 4));
  for (const from of random.shuffle(REPLICAS))
    for (const to of PAIR) if (from !== to) gossip(run, from, to);
  for (const replica of REPLICAS) count(replica, random.int(1, 3));
  gossip(run, "n3", random.pick(PAIR));

  const stateAt = (replica: string): PNCounter => {
    const payload = payloadAt(run, replica, key);
    return isSigned ? (payload as PNCounter) : { up: payload as GCounter, down: {} };
  };
  const kinds = isSigned ? (["increments", "decrements"] as const) : (["increments"] as const);
  const cells = kinds.flatMap((kind) =>
    REPLICAS.map((origin) => ({
      entry: { id: `${run.nameOf(origin)}’s ${kind}`, kind, by: run.nameOf(origin) },
      read: (replica: string) =>
        stateAt(replica)[kind === "increments" ? "up" : "down"][origin] ?? 0,
    })),
  );
  const entries = cells.map(({ entry, read }) => ({ ...entry, counts: PAIR.map(read) }));
  const question = { form, replicas: PAIR.map(run.nameOf), entries };
  if (!playMerge(run)) return null;
  const value = pnCounterValue(stateAt(PAIR[1]));
  // A phone's numeric keypad may have no minus sign.
  if (value < 0) return null;
  const merged = Object.fromEntries(cells.map(({ entry, read }) => [entry.id, read(PAIR[1])]));
  const numbers: Answer["numbers"] = { ...merged, [VALUE]: value };
  for (const entry of entries) {
    run.say(explainEntry(entry, numbers[entry.id]!), [entry.id]);
    run.wait(250);
  }
  run.say(explainValue(question, numbers), [VALUE]);
  run.wait(250);
  return {
    task: `Merge these two ${isSigned ? "PN" : "G"}-Counter states.`,
    instructions: `Three replicas share a counter. Each state records how many ${listOf(kinds)} it has seen from each replica. Fill in the merged state and the counter’s value.`,
    question,
    solution: { selected: [], numbers },
    worked: finishMerge(
      run,
      `A merge takes the maximum of each entry, because adding them would count shared updates twice. ${explainValue(question, numbers)}`,
    ),
  };
}

export function gradeCounter(question: CounterQuestion, solution: Answer, answer: Answer): Grade {
  const [right, given] = [solution.numbers, answer.numbers];
  // A value that is right for the learner's own entries costs nothing more. A missing entry makes this NaN.
  const implied = question.entries.reduce(
    (sum, { id, kind }) => sum + (kind === "increments" ? 1 : -1) * (given[id] ?? Number.NaN),
    0,
  );
  const isRight = given[VALUE] === right[VALUE];
  return gradeParts(
    [
      ...question.entries.map((entry) => ({
        id: entry.id,
        mark: markOf(given[entry.id] === right[entry.id]),
        mistake: explainEntry(entry, right[entry.id]!),
      })),
      {
        id: VALUE,
        mark: !isRight && given[VALUE] === implied ? "follows" : markOf(isRight),
        mistake: explainValue(question, right),
      },
    ],
    "Taking the maximum counts each update exactly once.",
  );
}
