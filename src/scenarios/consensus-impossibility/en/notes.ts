/** What the nodes tell of themselves. For a child, they are friends who choose a game by letter: 1 is football, 0 is tag. */
import type { NodeId } from "../../../kernel/behavior.ts";
import type { LogEvents } from "../../../protocols/notes.ts";
import type { Bit, Proposed } from "../round.ts";

export interface Stated<V = Bit> {
  readonly instance: number;
  readonly round: number;
  readonly value: V;
}

export const shown = (value: Proposed): string => (value === null ? "?" : String(value));
export const gameOf = (bit: Bit): string => (bit === 1 ? "football" : "tag");

const source = "Ben-Or 1983";

export const logEvents = {
  voted: (node, { round, value }: Stated) => ({
    eli5: `${node} writes to the others: “I want ${gameOf(value)}.”`,
    expert: `${node} votes ${value} in round ${round}.`,
    weight: "detail",
  }),
  proposed: (node, { value }: Stated<Proposed>) => ({
    eli5: `${node} writes: “${value === null ? "I cannot tell what most of us want" : `Most of us want ${gameOf(value)}`}.”`,
    expert: value === null ? `${node} proposes no value.` : `${node} proposes ${value}.`,
    source,
  }),
  adopted: (node, { value }: Stated) => ({
    eli5: `Somebody has seen that most want ${gameOf(value)}. So ${node} wants it too.`,
    expert: `${node} has heard a proposal for ${value}, but too few to decide. It adopts ${value}.`,
    source,
  }),
  fellBack: (node, { value }: Stated) => ({
    label: "fixed value",
    eli5: `${node} cannot tell what most want, and picks ${gameOf(value)} as agreed.`,
    expert: `No proposal binds ${node}, so it takes the fixed value ${value}.`,
    source: "Fischer, Lynch & Paterson 1985",
  }),
  tossed: (node, { value }: Stated) => ({
    eli5: `${node} tosses a coin: ${gameOf(value)}!`,
    expert: `No proposal binds ${node}, so it tosses a coin: ${value}.`,
    source,
  }),
  decided: (node, { round, value }: Stated) => ({
    eli5: `${node} is sure now: they play ${gameOf(value)}.`,
    expert: `${node} decides ${value} in round ${round}.`,
    source,
    weight: "turn",
  }),
  learned: (node, { value }: Stated) => ({
    eli5: `${node} reads that it is settled: ${gameOf(value)}.`,
    expert: `${node} is told that ${value} was decided, and decides it too.`,
    source,
  }),
  late: (node, data: { readonly from: NodeId; readonly type: string; readonly round: number }) => ({
    eli5: `A letter from ${data.from} comes too late. ${node} has gone on already.`,
    expert: `The ${data.type.toLowerCase()} of ${data.from} for round ${data.round} reaches ${node} too late.`,
    weight: "detail",
  }),
} satisfies LogEvents;
