/** The text that this protocol shows to learners. */
import type { LogEvents, Rule } from "#sdk";
import { NEWEST_ONLY } from "./machine.ts";

// What nodes tell of themselves, for the page and for promises.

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

// What each promise is called, and what is said when it is broken.

export const invariantInfo = {
  neverBackwards: {
    id: "never-backwards",
    title: "Monotonic reads: no board goes back to an older bulletin",
    eli5: "Who has seen a bulletin on a board never sees an older one there later.",
    source: "Terry and others 1994",
  },
};

export const verdicts = {
  wentBack: (node: string, before: number, number: number) => ({
    eli5: `${node} already showed bulletin ${before}, and now it shows number ${number} again.`,
    expert: `${node} went back from bulletin ${before} to bulletin ${number}.`,
  }),
};

/** What the inspector’s rows are for, by their names. */
export const help = { bulletin: "The last one that it has sent, or the one that it shows." };

// What each rule is for, and what history knows it by.

export const rules: readonly Rule[] = [
  {
    id: NEWEST_ONLY,
    label: "newest only",
    eli5: "A board throws away a bulletin with a lower number than the one it shows.",
    expert: "A receiver discards what is not newer. Off: it shows whatever comes last.",
    source: "RFC 3550, section 5.1",
    realWorld:
      "RTP numbers the packets of a call, so that their receiver can put them back in order and notice which are missing (RFC 3550, section 5.1).",
  },
];
