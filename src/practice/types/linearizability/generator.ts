/** Is this history linearizable? The history comes from a replicated store, and the checker classifies it. */
import { listOf } from "../../../sim/text/plural.ts";
import { historyOf } from "../../../checker/formats/client-operations.ts";
import { check } from "../../../checker/offline/check.ts";
import { operationsIn } from "../../../checker/run-operations.ts";
import type { Verdict } from "../../../checker/verdict.ts";
import { scenario } from "../../../lessons/consistency-models/scenario.ts";
import { MILLISECOND } from "../../../sim/time.ts";
import { keepDrawing } from "../../random.ts";
import { gradeParts, markOf, type Generator, type Part } from "../../generator.ts";
import { play, unobserved } from "../../play.ts";
import type { Step } from "../../problem.ts";
import {
  hasOrder,
  labelOf,
  MODELS,
  type Answer,
  type Model,
  type Operation,
  type Question,
} from "./question.ts";
import { scriptFor } from "./script.ts";

const CLIENTS = ["c1", "c2", "c3"];
/** The time by which every operation must have returned, in simulated ms. */
const END = 3_200;

const UNOBSERVED = unobserved(scenario);

const VERDICTS: Readonly<Record<Model, string>> = {
  linearizable: "The history is linearizable",
  sequential: "The history is sequentially consistent but not linearizable",
  causal: "The history is causally consistent but not sequentially consistent",
  none: "The history isn’t even causally consistent",
};

export const generator: Generator<Question, Answer> = {
  generate(random) {
    const model = random.pick<Model>([
      "linearizable",
      "linearizable",
      "sequential",
      "sequential",
      "causal",
      "none",
    ]);
    return keepDrawing(() => {
      const lines = scriptFor(random, model);
      const played = play(UNOBSERVED, lines, END * MILLISECOND);
      const recorded = operationsIn(played.events);
      const requests = lines.filter((line) => line.includes(" client ")).length;
      if (recorded.filter(({ outcome }) => outcome === "ok").length < requests) return null;
      const operations = recorded.map(
        (
          { client, operation: { f, key, value }, called, returned, value: result },
          i,
        ): Operation => ({
          id: `op${i + 1}`,
          client: CLIENTS.indexOf(client!),
          f: f as Operation["f"],
          key: key!,
          value: Number(f === "write" ? value : result) || null,
          start: called / MILLISECOND,
          end: returned! / MILLISECOND,
        }),
      );
      const question = { clients: CLIENTS.map(played.nameOf), operations };
      if (!isClear(operations)) return null;
      // The order of the calls must not be the answer.
      if (firstMistake(question, operations, "linearizable") === null) return null;
      const history = historyOf(recorded);
      const verdicts = (["linearizable", "sequential", "causal-memory"] as const).map(
        (consistency) => check(history, { consistency }),
      );
      const level = verdicts.filter(({ answer }) => answer === "no").length;
      if (MODELS[level] !== model) return null;
      // Textbooks define causal consistency in two ways, and the answer must not depend on which.
      if (model === "none" && check(history, { consistency: "causal" }).answer !== "no")
        return null;
      const order = hasOrder(model) ? verdicts[level]!.witness!.map((i) => operations[i]!) : [];
      const summary = summarize(question, model, order, verdicts[level - 1]);
      const steps = operations
        .toSorted((a, b) => a.end - b.end)
        .map((operation) => stepOf(question, operation));
      return {
        task: "Find the strongest consistency model that this history meets.",
        instructions:
          "Each bar runs from a call to its return. W writes a key, and R reads one. Every key starts out as nil.",
        question,
        solution: { model, order: order.map(({ id }) => id) },
        worked: played.worked({
          summary,
          steps,
          to: Math.min(END * MILLISECOND, steps.at(-1)!.at + 100 * MILLISECOND),
          pace: 0.25,
        }),
      };
    });
  },

  grade({ question, solution }, { model, order }) {
    const parts: Part[] = [
      {
        id: "model",
        mark: markOf(model === solution.model),
        mistake: `${VERDICTS[solution.model]}.`,
      },
    ];
    if (hasOrder(solution.model) && hasOrder(model)) {
      const operations = order.map((id) => question.operations.find((other) => other.id === id)!);
      const mistake =
        order.length < question.operations.length
          ? { id: "order", text: "The order has to include every operation." }
          : firstMistake(question, operations, model === solution.model ? model : "sequential");
      parts.push({ id: "order", mark: markOf(!mistake), mistake: mistake?.text ?? "" });
      if (mistake) parts.push({ id: mistake.id, mark: "wrong", weight: 0 });
    }
    return gradeParts(
      parts,
      hasOrder(model)
        ? "In your order, every read returns the latest write."
        : `${VERDICTS[model]}.`,
    );
  },
};

/** Returns whether operations overlap, and whether the picture can show which of any two endpoints comes first. */
function isClear(operations: readonly Operation[]): boolean {
  const pairs = operations.flatMap((a) =>
    operations.filter((b) => a.client !== b.client).map((b) => [a, b] as const),
  );
  return (
    pairs.some(([a, b]) => a.start < b.end && b.start < a.end) &&
    pairs.every(([a, b]) => a.end !== b.start)
  );
}

const describe = ({ clients }: Question, operation: Operation): string =>
  `${clients[operation.client]}’s ${labelOf(operation)}`;

/** Replays an order against registers, and returns the first operation that can't be where it is. */
function firstMistake(question: Question, order: readonly Operation[], model: Model) {
  const values = new Map<string, number | null>();
  for (const [i, operation] of order.entries()) {
    const { id, key, value, client, start } = operation;
    const name = describe(question, operation);
    const earlier = order
      .slice(i + 1)
      .find((other) => other.end <= start && (other.client === client || model === "linearizable"));
    if (earlier)
      return {
        id,
        text: `${describe(question, earlier)} returns before ${name} starts, so it has to come first.`,
      };
    if (operation.f === "write") values.set(key, value);
    else if ((values.get(key) ?? null) !== value)
      return { id, text: `In your order, ${key} is ${values.get(key) ?? "nil"} at ${name}.` };
  }
  return null;
}

/** @param failure - The verdict for the next stronger model. */
function summarize(
  question: Question,
  model: Model,
  order: readonly Operation[],
  failure: Verdict | undefined,
): string {
  const evidence = listOf(
    (failure?.evidence ?? []).map((i) => describe(question, question.operations[i]!)),
  );
  const sequence = order.map((operation) => describe(question, operation)).join(", ");
  const reasons: Record<Model, string> = {
    linearizable: `This order respects real time, and each read returns the latest write: ${sequence}.`,
    sequential: `No order of ${evidence} respects real time. This one keeps each client’s own order: ${sequence}.`,
    causal: `No single order explains ${evidence}. Each client’s reads make sense on their own, though, because clients can see concurrent writes in different orders.`,
    none: `A read misses a write that happened before it. The operations that show this are ${evidence}.`,
  };
  return `${VERDICTS[model]}. ${reasons[model]}`;
}

function stepOf(question: Question, operation: Operation): Step {
  const { id, f, key, value, client, start, end } = operation;
  const name = question.clients[client]!;
  const step = (text: string): Step => ({ at: Math.round(end * MILLISECOND), text, focus: [id] });
  if (f === "write") return step(`${name}’s write of ${key} = ${value} returns.`);
  const writes = question.operations.filter((other) => other.f === "write" && other.key === key);
  const source = writes.find((write) => write.value === value);
  const missed = writes.find(
    (write) => write.end <= start && (!source || source.end <= write.start),
  );
  const result = `${name} reads ${key} and gets ${value ?? "nil"}`;
  if (missed)
    return step(
      `${result}. That’s stale, because ${describe(question, missed)} returned before this read started.`,
    );
  if (!source) return step(`${result}. No write of ${key} had returned when this read started.`);
  return step(
    `${result} from ${question.clients[source.client]}’s write${source.end > start ? ", which overlaps this read" : ""}.`,
  );
}
