/** What the two generals tell of themselves. For a child, they are friends on both sides of a street who want to meet at the seesaw. */
import type { LogEvents } from "../../../protocols/notes.ts";

/** What a general knows of a night. */
export interface Known {
  readonly night: number;
  /** How many confirmations the plan asks for; null: it has heard of no plan. */
  readonly last: number | null;
  /** The number of the latest message that it has received: 0 is the plan, -1 none. */
  readonly received: number;
}

interface Numbered {
  readonly night: number;
  readonly number: number;
}

const GRAY = "Gray 1978";
const messageOf = (number: number) => (number === 0 ? "the plan" : `confirmation ${number}`);

export const logEvents = {
  planned: (node, { night, last }: { readonly night: number; readonly last: number }) => ({
    eli5: `${node} throws a paper plane across the street: “Seesaw tomorrow at eight?”`,
    expert: `${node} proposes to attack after night ${night} and asks for ${last} confirmation${last === 1 ? "" : "s"}.`,
    source: GRAY,
  }),
  received: (node, { night, number }: Numbered) => ({
    eli5: `A paper plane lands at ${node}.`,
    expert: `${node} has received ${messageOf(number)} of night ${night}.`,
    weight: "detail",
  }),
  confirmed: (node, { number }: Numbered) => ({
    eli5: `${node} throws one back: “Yours has come!”`,
    expert: `${node} sends confirmation ${number}.`,
    source: GRAY,
  }),
  attacked: (node, { night }: Known) => ({
    eli5: `It is eight, and ${node} walks to the seesaw.`,
    expert: `Dawn after night ${night}: ${node} has everything that it expects, and attacks.`,
    source: GRAY,
    weight: "turn",
  }),
  stayed: (node, { night, last, received }: Known) => ({
    eli5: `It is eight, and ${node} stays at home.`,
    expert: `Dawn after night ${night}: ${node} ${last === null ? "has no plan" : `lacks ${messageOf(received + 2)}`}, and stays in camp.`,
    source: GRAY,
    weight: "turn",
  }),
  outdated: (node, { night, number }: Numbered) => ({
    eli5: `A paper plane from yesterday lands at ${node}. It goes into the bin.`,
    expert: `${node} ignores ${messageOf(number)}: it is of night ${night}.`,
    source: "RFC 9293 §3.5",
  }),
  late: (node, { number }: Numbered) => ({
    eli5: `A paper plane lands at ${node} by day, and nobody looks at it.`,
    expert: `${node} gets ${messageOf(number)} by day, when it does not count.`,
    weight: "detail",
  }),
} satisfies LogEvents;
