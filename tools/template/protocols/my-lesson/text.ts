/** The text that this protocol shows to learners. */
import type { LogEvents, Rule } from "#sdk";
import { NEWEST_ONLY } from "./machine.ts";

/** The data that a board logs when a bulletin arrives. */
interface Arrival {
  readonly number: number;
  /** The number of the bulletin that the board was showing before this one arrived. */
  readonly before: number;
}

/** The events that nodes can log. The event log shows their text, and invariants read their data. */
export const logEvents = {
  sent: (node, { number }: { readonly number: number }) => ({
    eli5: `${node} writes bulletin ${number} and sends it to everyone.`,
    expert: `${node} broadcasts bulletin ${number} without waiting for a reply.`,
    weight: "detail",
  }),
  shown: (node, { number, before }: Arrival) => ({
    eli5: `${node} takes down bulletin ${before} and puts up bulletin ${number}.`,
    expert: `${node} replaces bulletin ${before} with bulletin ${number}.`,
    weight: "detail",
  }),
  ignored: (node, { number, before }: Arrival) => ({
    eli5: `${node} gets bulletin ${number}, but it already has number ${before}, so it throws this one away.`,
    expert: `${node} discards bulletin ${number} because it isn’t newer than ${before}.`,
    source: "RFC 3550, section 5.1",
    weight: "event",
  }),
  restarted: (node, { number }: { readonly number: number }) => ({
    eli5: `${node} wakes up and remembers that it was on bulletin ${number}.`,
    expert: `${node} restarts and reads sequence number ${number} from disk.`,
    weight: "detail",
  }),
} satisfies LogEvents;

/** The name and description of each invariant. The UI calls them guarantees. */
export const invariantInfo = {
  neverBackwards: {
    id: "never-backwards",
    title: "Monotonic reads: no board goes back to an older bulletin",
    eli5: "Once a board shows the news, it never goes back to older news.",
    source: "Terry et al. 1994",
  },
};

/** The explanations shown when an invariant is violated. */
export const verdicts = {
  wentBack: (node: string, before: number, number: number) => ({
    eli5: `${node} already showed bulletin ${before}, but now it’s back to number ${number}.`,
    expert: `${node} went back from bulletin ${before} to bulletin ${number}.`,
  }),
};

/** The help text for each inspector row, keyed by row name. */
export const help = { bulletin: "The last bulletin that this node sent or showed." };

/** The rules that learners can turn off. Each one needs an entry in the lesson's `counterexamples.json`. */
export const rules: readonly Rule[] = [
  {
    id: NEWEST_ONLY,
    label: "newest only",
    eli5: "A board throws away a bulletin that’s older than the one it’s showing.",
    expert:
      "A receiver discards any message that isn’t newer. Without this rule, the last to arrive wins.",
    source: "RFC 3550, section 5.1",
    realWorld:
      "RTP numbers the packets of a call so that the receiver can put them back in order and detect losses (RFC 3550, section 5.1).",
  },
];
