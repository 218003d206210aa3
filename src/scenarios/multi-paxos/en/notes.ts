/** What servers tell of themselves. For a child, cooks keep copies of a recipe with numbered lines, and a head cook dictates it. */
import { drillLogEvents } from "../../../protocols/crash-drill.ts";
import type { LogEvents } from "../../../protocols/notes.ts";

export const LAMPORT = "Lamport 2001, §3";

interface OfBallot {
  readonly ballot: number;
}
interface OfSlot {
  readonly slot: number;
}
type OfCommand = OfSlot & { readonly command: string };

/** `id` tells apart commands that read alike. */
export type Acceptance = OfCommand & OfBallot & { readonly id: string };

export const logEvents = {
  ...drillLogEvents,
  preparing: (node, { ballot, first }: OfBallot & { first: number }) => ({
    eli5: `${node} wants to be head cook, and asks what the others have written.`,
    expert: `${node} starts phase 1 with ballot ${ballot}, for all slots from ${first} on.`,
    source: LAMPORT,
  }),
  promised: (node, { ballot, leader }: OfBallot & { leader: string }) => ({
    eli5: `${node} promises to listen to ${leader}.`,
    expert: `${node} promises ballot ${ballot} for all slots, and reports its entries to ${leader}.`,
    source: LAMPORT,
  }),
  leading: (node, { ballot }: OfBallot) => ({
    eli5: `${node} is head cook now.`,
    expert: `${node} leads with ballot ${ballot}. From now on it runs phase 2 only.`,
    source: LAMPORT,
    weight: "turn",
  }),
  adopted: (node, { slot, command, ballot }: OfCommand & OfBallot) => ({
    eli5: `${node} keeps “${command}” in line ${slot}.`,
    expert: `${node} proposes “${command}” for slot ${slot} again: its ballot, ${ballot}, is the highest that ${node} knows of there.`,
    source: LAMPORT,
  }),
  "gap-filled": (node, { slot }: OfSlot) => ({
    eli5: `${node} puts “do nothing” in the empty line ${slot}.`,
    expert: `${node} knows of no value for slot ${slot}, and proposes a no-op.`,
    source: LAMPORT,
  }),
  accepted: (node, { slot, command, ballot }: Acceptance) => ({
    eli5: `${node} pencils “${command}” into line ${slot}.`,
    expert: `${node} accepts “${command}” for slot ${slot} with ballot ${ballot}.`,
    weight: "detail",
  }),
  refused: (node, { ballot, promised }: OfBallot & { promised: number }) => ({
    eli5: `${node} no longer listens to the cook with number ${ballot}.`,
    expert: `${node} refuses ballot ${ballot}, because it has promised ${promised}.`,
    source: "Lamport 2001, §2.2",
  }),
  chosen: (node, { slot, command }: OfCommand & { tries: number }) => ({
    eli5: `${node} knows that enough cooks have “${command}” in line ${slot}.`,
    expert: `${node} learns that “${command}” is chosen for slot ${slot}.`,
    source: LAMPORT,
  }),
  blocked: (node, { slot, gap }: OfSlot & { gap: number; waiting: number }) => ({
    eli5: `${node} cannot cook line ${slot} before line ${gap}.`,
    expert: `${node} cannot apply slot ${slot}: it does not know the chosen value of slot ${gap}.`,
    source: LAMPORT,
  }),
  resent: (node, { slot }: OfSlot) => ({
    eli5: `${node} calls out line ${slot} again.`,
    expert: `${node} has no quorum for slot ${slot} yet, and sends its accepts again.`,
    source: LAMPORT,
  }),
  applied: (node, { first, last }: { first: number; last: number }) => ({
    eli5: `${node} has cooked up to line ${last}.`,
    expert: `${node} applies ${first === last ? `slot ${last}` : `slots ${first} to ${last}`}.`,
    weight: "detail",
  }),
} satisfies LogEvents;
