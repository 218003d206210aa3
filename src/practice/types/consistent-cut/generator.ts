/** Consistent cuts. The worked solution takes a real snapshot along the cut and counts the money. */
import { listOf } from "../../../sim/text/plural.ts";
import { scenario } from "../../../lessons/global-snapshot/scenario.ts";
import { planDiagram } from "../../diagram-run.ts";
import { eventOf, eventsAt, messagesOf, type Diagram, type DiagramEvent } from "../../diagram.ts";
import { keepDrawing, type Random } from "../../random.ts";
import { gradeParts, markOf, type Generator, type Part } from "../../generator.ts";
import type { Draft, Grade } from "../../problem.ts";
import type { Answer, Cut, Question } from "./question.ts";
import { crossing, includes, nameOf, takeSnapshot } from "./snapshot.ts";

const PLAYBACK = { pace: 0.25 };

export const generator: Generator<Question, Answer> = {
  generate(random) {
    const variant = random.pick(["draw", "consistent", "inconsistent"] as const);
    return keepDrawing(() => {
      // A bank pays the other two in turn.
      const receiver = (sender: number, sent: number): number => (sender + 1 + (sent % 2)) % 3;
      const diagram = planDiagram(random, scenario, {
        messages: random.int(5, 6),
        localEvents: 0,
        receiver,
      });
      return variant === "draw"
        ? drawProblem(random, diagram)
        : classifyProblem(random, diagram, variant);
    });
  },

  grade({ question, solution }, answer) {
    return question.form === "draw"
      ? gradeCut(question.diagram, question.marked, solution.cut!, answer.cut!)
      : gradeVerdict(question.diagram, question.cut, solution, answer);
  },
};

function classifyProblem(
  random: Random,
  diagram: Diagram,
  verdict: "consistent" | "inconsistent",
): Draft<Question, Answer> | null {
  const cut = diagram.processes.map((_, process) =>
    random.int(1, eventsAt(diagram, process).length - 1),
  );
  const { inTransit, orphans } = crossing(diagram, cut);
  // Both kinds of cut have a payment in transit, so that a crossing arrow alone gives nothing away.
  if (inTransit.length === 0 || orphans.length > 0 !== (verdict === "inconsistent")) return null;
  const { played, caught, steps } = takeSnapshot(diagram, cut);
  const messages = verdict === "consistent" ? caught : orphans;
  const names = `${listOf(messages.map(nameOf))} ${messages.length === 1 ? "is" : "are"}`;
  const summary =
    verdict === "consistent"
      ? `The cut is consistent, because it includes the send event of every payment that it receives. ${messages.length === 1 ? "Payment" : "Payments"} ${names} in transit.`
      : `The cut is inconsistent, because ${names} received inside it but sent outside it. Chandy-Lamport records such a cut only if channels aren’t FIFO, as in this run.`;
  return {
    task: "Is this cut consistent?",
    instructions:
      "Three banks pay each other, and each arrow is a payment. The cut includes the events in the shaded area.",
    question: { form: "classify", diagram, cut },
    solution: { verdict, messages: messages.map(({ id }) => id) },
    worked: played.worked({ summary, steps, ...PLAYBACK }),
  };
}

/** Extends a cut through one event until it's consistent. Returns it with the payments that forced each extension. */
function smallestCut(diagram: Diagram, marked: DiagramEvent) {
  const cut = diagram.processes.map(() => 0);
  const forced = [];
  for (let event: DiagramEvent | undefined = marked; event;) {
    cut[event.process] = eventsAt(diagram, event.process).indexOf(event) + 1;
    const orphan: ReturnType<typeof messagesOf>[number] | undefined = crossing(
      diagram,
      cut,
    ).orphans.at(-1);
    if (orphan) forced.push(orphan);
    event = orphan?.send;
  }
  return { cut, forced };
}

function drawProblem(random: Random, diagram: Diagram): Draft<Question, Answer> | null {
  const marked = random.pick(diagram.events.slice(4));
  const { cut, forced } = smallestCut(diagram, marked);
  const isIndirect = forced.some(({ receive }) => receive.process !== marked.process);
  // A straight line through the marked event must not be the answer.
  const bends = diagram.events.some(
    (event) => event.time < marked.time && !includes(diagram, cut, event),
  );
  if (cut.includes(0) || !isIndirect || !bends) return null;
  const { played, steps } = takeSnapshot(diagram, cut);
  const reasons = forced.map(({ send, receive }) => `including ${receive.id} requires ${send.id}`);
  const summary = `Start with ${marked.id} and the events before it at ${diagram.processes[marked.process]}. A consistent cut has the send event for each of its receive events, so ${listOf(reasons)}.`;
  return {
    task: `Draw the earliest consistent cut that includes event ${marked.id}.`,
    instructions:
      "Each arrow is a payment between banks. Draw across the lines or move the handles, and shade as few events as you can.",
    question: { form: "draw", diagram, marked: marked.id },
    solution: { cut },
    worked: played.worked({ summary, steps, ...PLAYBACK }),
  };
}

function gradeCut(diagram: Diagram, marked: string, solution: Cut, cut: Cut): Grade {
  const parts = solution.map((count, process): Part => {
    const events = eventsAt(diagram, process);
    const needed = events[count - 1]!.id;
    const receive = diagram.events.find(({ from }) => from === needed)?.id;
    const mistake =
      cut[process]! > count
        ? `Event ${events[count]!.id} didn’t happen before ${marked}, so the cut doesn’t need it.`
        : process === eventOf(diagram, marked).process
          ? `The cut has to include ${marked}.`
          : `The cut needs ${needed}, which sends the payment that ${receive} receives.`;
    return { id: `cut ${process}`, mark: markOf(cut[process] === count), mistake };
  });
  return gradeParts(parts, `The cut has ${marked} and exactly the events that happened before it.`);
}

function gradeVerdict(
  diagram: Diagram,
  cut: Cut,
  solution: Answer,
  { verdict, messages = [] }: Answer,
): Grade {
  const side = (event: DiagramEvent): string =>
    includes(diagram, cut, event) ? "inside" : "outside";
  const describe = (id: string): string => {
    const message = messagesOf(diagram).find((other) => other.id === id)!;
    return `Payment ${nameOf(message)} is sent ${side(message.send)} the cut and received ${side(message.receive)} it.`;
  };
  const isConsistent = solution.verdict === "consistent";
  if (verdict !== solution.verdict) {
    const mistake = isConsistent
      ? "No payment is received inside the cut but sent outside it. A payment that’s still in transit is fine."
      : `${describe(solution.messages![0]!)} The cut has an effect without its cause.`;
    const grade = gradeParts([{ id: "verdict", mark: "wrong", mistake }], "");
    return { ...grade, feedback: `Not quite. ${mistake}` };
  }
  const asked = [...new Set([...messages, ...solution.messages!])];
  const parts = asked.map((id): Part => {
    const isWanted = solution.messages!.includes(id);
    const start = isWanted ? "You missed one. " : "";
    return {
      id,
      mark: markOf(messages.includes(id) === isWanted),
      mistake: start + describe(id),
      weight: 1 / asked.length,
    };
  });
  return gradeParts(
    [{ id: "verdict", mark: "right" }, ...parts],
    isConsistent
      ? "The payments in transit make up the channels’ state."
      : "The cut has an effect without its cause.",
  );
}
