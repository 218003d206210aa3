/** Before, after, or concurrent? The solution compares the vector clocks that the run recorded. */
import { listOf } from "../../../sim/text/plural.ts";
import { scenario } from "../../../lessons/vector-clocks/scenario.ts";
import { MILLISECOND } from "../../../sim/time.ts";
import { formatStamp, planDiagram, playDiagram, timestampsIn } from "../../diagram-run.ts";
import { eventOf, previousOf, type Diagram, type DiagramEvent } from "../../diagram.ts";
import { keepDrawing, type Random } from "../../random.ts";
import { gradeParts, markOf, type Generator } from "../../generator.ts";
import { unobserved, type Played } from "../../play.ts";
import type { Draft } from "../../problem.ts";
import { RELATIONS, type Answer, type Pair, type Question, type Relation } from "./question.ts";

const UNOBSERVED = unobserved(scenario);

interface Stamped {
  readonly diagram: Diagram;
  readonly played: Played;
  readonly stamps: Readonly<Record<string, readonly number[]>>;
}

export const generator: Generator<Question, Answer> = {
  generate(random, lesson) {
    const asksAboutVectors =
      lesson === "multi-leader" || (lesson === "vector-clocks" && random.chance(0.4));
    return keepDrawing(() => {
      const diagram = planDiagram(random, scenario, { messages: 4, localEvents: random.int(2, 4) });
      const played = playDiagram(UNOBSERVED, diagram, (to) =>
        to ? `nextLetter to ${to}` : "nextEvent",
      );
      const run = { diagram, played, stamps: timestampsIn(played, diagram) };
      return asksAboutVectors ? aboutVectors(random, run) : aboutDiagram(random, run);
    });
  },

  grade({ question, solution }, { concurrent = [], relations = {} }) {
    if (question.form === "vectors")
      return gradeParts(
        question.pairs.map((pair) => ({
          id: pair.id,
          mark: markOf(relations[pair.id] === solution.relations![pair.id]),
          mistake: explainPair(pair),
        })),
        "One event happened before another exactly when no entry of its vector is larger.",
      );
    // Events that are rightly left alone earn nothing, so an empty answer scores 0.
    const asked = [...new Set([...concurrent, ...solution.concurrent!])].toSorted();
    return gradeParts(
      asked.map((id) => ({
        id,
        mark: markOf(concurrent.includes(id) === solution.concurrent!.includes(id)),
        mistake: explainEvent(question.diagram, id, question.marked),
      })),
      `No path leads from ${question.marked} to any of those events, or from them to ${question.marked}.`,
    );
  },
};

function compare(u: readonly number[], v: readonly number[]): Relation {
  if (u.every((entry, i) => entry <= v[i]!)) return "before";
  return u.every((entry, i) => entry >= v[i]!) ? "after" : "concurrent";
}

/** Returns the events that lead directly to this one. */
function causesOf(diagram: Diagram, event: DiagramEvent): DiagramEvent[] {
  const causes = [
    previousOf(diagram, event),
    event.from === undefined ? undefined : eventOf(diagram, event.from),
  ];
  return causes.filter((cause) => cause !== undefined);
}

/** Returns an event's Lamport timestamp, which is the length of the longest path that ends there. */
function depthOf(diagram: Diagram, event: DiagramEvent): number {
  return 1 + Math.max(0, ...causesOf(diagram, event).map((cause) => depthOf(diagram, cause)));
}

/** Returns a shortest path between two events, or null if there is none. */
function pathOf(diagram: Diagram, from: string, to: string): string[] | null {
  const paths = new Map([[to, [to]]]);
  for (const [id, path] of paths)
    for (const cause of causesOf(diagram, eventOf(diagram, id)))
      if (!paths.has(cause.id)) paths.set(cause.id, [cause.id, ...path]);
  return paths.get(from) ?? null;
}

function explainEvent(diagram: Diagram, id: string, marked: string): string {
  const before = pathOf(diagram, id, marked);
  const path = before ?? pathOf(diagram, marked, id);
  return path
    ? `Event ${id} happened ${before ? "before" : "after"} ${marked}, along the path ${path.join(" → ")}.`
    : `Event ${id} is concurrent with ${marked}, because no path leads from either one to the other.`;
}

function aboutDiagram(
  random: Random,
  { diagram, played, stamps }: Stamped,
): Draft<Question, Answer> | null {
  for (const marked of random.shuffle(diagram.events)) {
    const elsewhere = diagram.events.filter(({ process }) => process !== marked.process);
    const [before, after, concurrent] = RELATIONS.map((relation) =>
      elsewhere.filter(({ id }) => compare(stamps[id]!, stamps[marked.id]!) === relation),
    ) as [DiagramEvent[], DiagramEvent[], DiagramEvent[]];
    const misleads = concurrent.some(
      (event) => depthOf(diagram, event) !== depthOf(diagram, marked),
    );
    if (before.length === 0 || after.length === 0 || concurrent.length < 2 || !misleads) continue;
    const ids = concurrent.map(({ id }) => id);
    const steps = diagram.events.map(({ id, time }) => ({
      at: time * MILLISECOND,
      text: `${id === marked.id ? `Event ${id} is the marked one.` : explainEvent(diagram, id, marked.id)} Its vector is ${formatStamp(stamps[id]!)}.`,
      focus: [id],
    }));
    const summary = `Events ${listOf(ids)} are concurrent with ${marked.id}. Each of their vectors is larger than ${formatStamp(stamps[marked.id]!)} in one entry and smaller in another.`;
    return {
      task: `Select every event that is concurrent with ${marked.id}.`,
      instructions:
        "Two events are concurrent if neither one happened before the other. Arrows are messages.",
      question: { form: "diagram", diagram, marked: marked.id },
      solution: { concurrent: ids },
      worked: played.worked({ summary, steps, pace: 0.25 }),
    };
  }
  return null;
}

function explainPair({ events: [a, b], vectors: [u, v] }: Pair): string {
  const [first, second] = [u, v].map(formatStamp);
  const relation = compare(u, v);
  if (relation !== "concurrent")
    return `No entry of ${first} is ${relation === "before" ? "larger" : "smaller"} than in ${second}, so ${a} happened ${relation} ${b}.`;
  const place = (sign: number) =>
    ["first", "second", "third"][u.findIndex((entry, i) => sign * (entry - v[i]!) > 0)];
  return `${first} is larger than ${second} in the ${place(1)} entry but smaller in the ${place(-1)}, so ${a} and ${b} are concurrent.`;
}

function aboutVectors(
  random: Random,
  { diagram, played, stamps }: Stamped,
): Draft<Question, Answer> | null {
  // The events get new names, because the diagram's letters would give away their order.
  const names = random.shuffle(["a", "b", "c", "d", "e", "f", "g", "h", "i", "j", "k", "m"]);
  const nameOf = (event: DiagramEvent): string => names[diagram.events.indexOf(event)]!;
  const sumOf = ({ id }: DiagramEvent): number => stamps[id]!.reduce((sum, entry) => sum + entry);
  const late = diagram.events.filter((event) => sumOf(event) > 2);
  const candidates = random.shuffle(
    late.flatMap((a) =>
      late
        .filter((b) => a.process !== b.process && sumOf(a) !== sumOf(b))
        .map((b) => [a, b] as const),
    ),
  );
  const chosen: (readonly [DiagramEvent, DiagramEvent])[] = [];
  for (const wanted of random.shuffle<Relation>([
    "concurrent",
    random.pick(["before", "after"]),
    random.pick(RELATIONS),
    random.pick(RELATIONS),
  ])) {
    const found = candidates.find(
      ([a, b]) =>
        compare(stamps[a.id]!, stamps[b.id]!) === wanted &&
        !chosen.some((pair) => pair.includes(a) && pair.includes(b)),
    );
    if (!found) return null;
    chosen.push(found);
  }
  const pairs = chosen.map(([a, b]): Pair => ({
    id: nameOf(a) + nameOf(b),
    events: [nameOf(a), nameOf(b)],
    vectors: [stamps[a.id]!, stamps[b.id]!],
  }));
  const steps = diagram.events.flatMap((event) => {
    if (!chosen.flat().includes(event)) return [];
    const ended = pairs.filter(
      (_, i) => Math.max(...chosen[i]!.map(({ time }) => time)) === event.time,
    );
    const start = `${diagram.processes[event.process]}’s clock reaches ${formatStamp(stamps[event.id]!)} at event ${nameOf(event)}.`;
    return {
      at: event.time * MILLISECOND,
      text: [start, ...ended.map(explainPair)].join(" "),
      focus: ended.map(({ id }) => id),
    };
  });
  const summary =
    "Compare the vectors entry by entry. If each one is larger somewhere, each event knows about something that the other doesn’t, so they’re concurrent.";
  return {
    task: "Compare each pair of vector timestamps.",
    instructions:
      "These events come from one run with three processes. Say how the first event of each pair relates to the second.",
    question: { form: "vectors", pairs },
    solution: {
      relations: Object.fromEntries(pairs.map(({ id, vectors }) => [id, compare(...vectors)])),
    },
    worked: played.worked({ summary, steps, pace: 0.25, figure: "spacetime" }),
  };
}
