/** What nodes tell of themselves, for the page and for promises. */
import type { LogEvents } from "../../../protocols/notes.ts";

interface Arrival {
  readonly number: number;
  /** What the board showed before. */
  readonly before: number;
}

export const logEvents = {
  sent: (node, { number }: { readonly number: number }) => ({
    eli5: `${node} writes bulletin ${number} and sends it to everybody.`,
    expert: `${node} broadcasts bulletin ${number}. It does not wait for an answer.`,
    weight: "detail",
  }),
  shown: (node, { number, before }: Arrival) => ({
    eli5: `${node} takes down bulletin ${before} and puts up bulletin ${number}.`,
    expert: `${node} replaces bulletin ${before} by bulletin ${number}.`,
    weight: "detail",
  }),
  ignored: (node, { number, before }: Arrival) => ({
    eli5: `${node} gets bulletin ${number}, but already shows number ${before}. It throws the old one away.`,
    expert: `${node} discards bulletin ${number}: it is not newer than ${before}.`,
    source: "RFC 3550, section 5.1",
    weight: "event",
  }),
  restarted: (node, { number }: { readonly number: number }) => ({
    eli5: `${node} wakes up and looks up where it was: at bulletin ${number}.`,
    expert: `${node} restarts from disk with number ${number}.`,
    weight: "detail",
  }),
} satisfies LogEvents;
