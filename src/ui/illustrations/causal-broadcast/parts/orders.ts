/** The chat that the learner shuffles, and the delivery orders that it can satisfy. */
import type { Line } from "../../../../protocols/causal-broadcast/phones.ts";

/** Everyone else has the messages in this order. */
export const CHAT: readonly Line[] = [
  { sender: "cat", text: "Hungry!", vector: { ann: 0, bob: 0, cat: 1 } },
  { sender: "ann", text: "Tacos?", vector: { ann: 1, bob: 0, cat: 0 } },
  { sender: "ann", text: "Or sushi?", vector: { ann: 2, bob: 0, cat: 1 } },
  { sender: "bob", text: "Both!", vector: { ann: 2, bob: 1, cat: 1 } },
];

const isCause = (a: Line, b: Line): boolean => a.vector[a.sender]! <= b.vector[a.sender]!;

const needs = (early: Line, cause: Line): string => `“${early.text}” needs\n“${cause.text}” first.`;

/** Each order says when message `a` has to precede message `b`. */
const ORDERS = [
  {
    name: "FIFO",
    rule: "Each sender’s\norder is kept.",
    complaint: needs,
    precedes: (a: Line, b: Line) => a.sender === b.sender && isCause(a, b),
  },
  {
    name: "Causal",
    rule: "Every cause\ncomes first.",
    complaint: needs,
    precedes: isCause,
  },
  {
    name: "Total",
    rule: "It matches\nthe other phones.",
    complaint: () => "It differs from\nthe other phones.",
    precedes: (a: Line, b: Line) => CHAT.indexOf(a) < CHAT.indexOf(b),
  },
];

export function check(chat: readonly Line[]) {
  return ORDERS.map(({ name, rule, complaint, precedes }) => {
    const [first] = chat.flatMap((line, i) =>
      chat.slice(i + 1).flatMap((later) => (precedes(later, line) ? complaint(line, later) : [])),
    );
    return { name, holds: first === undefined, text: first ?? rule };
  });
}

/** Returns whether a chat shows a message before one of its causes. */
export const isEarly = (chat: readonly Line[], line: Line): boolean =>
  chat.slice(chat.indexOf(line) + 1).some((later) => isCause(later, line));

/** Each goal asks for one of the orders, without the next one. */
export const GOALS = ["FIFO, but not causal", "causal, but not total"];

export function meetsGoal(chat: readonly Line[], goal: number): boolean {
  const verdicts = check(chat);
  return verdicts[goal]!.holds && !verdicts[goal + 1]!.holds;
}
