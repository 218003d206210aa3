/** What each promise is called, and what is said when it is broken. */
import type { Micros } from "../../../kernel/time.ts";
import { formatTime } from "../clock.ts";

export const invariantInfo = {
  noLostUpdate: {
    id: "no-lost-update",
    title: "No acknowledged write is lost to an earlier one",
    eli5: "Who knows what is on the board and writes something new is not undone by the old.",
    source: "Lamport 1978, happened-before; Kulkarni et al. 2014, Theorem 1",
  },
  clockCondition: {
    id: "clock-condition",
    title: "Clock condition",
    eli5: "What happens because of something else gets a later timestamp.",
    source: "Kulkarni et al. 2014, Theorem 1",
  },
  boundedL: {
    id: "bounded-l",
    title: "Timestamps are as right as clocks",
    eli5: "A timestamp is never behind the own clock, and never further from the true time than some clock has been.",
    source: "Kulkarni et al. 2014, Theorems 2 and 3",
  },
  boundedC: {
    id: "bounded-c",
    title: "c is bounded",
    eli5: "The small counter counts what has happened within one time, and begins anew with the next.",
    source: "Kulkarni et al. 2014, Theorem 4, Corollary 2",
  },
};

export const verdicts = {
  lostUpdate: (by: string, other: string, node: string, op: string, otherOp: string) => ({
    eli5:
      by === other
        ? `${by} had something written, and later something new. “Done”, it was told both times. And yet the old stands at ${node}, and the new is gone.`
        : `${by} knew what ${other} had written, and wrote something new. “Done”, it was told. And yet the old stands at ${node}, and the new is gone.`,
    expert: `Operation ${op} of ${by}, an acknowledged write, was dropped by ${node} for operation ${otherOp} of ${other}, which had happened before it.`,
  }),
  stampedBeforeCause: (node: string, then: string, first: string) => ({
    eli5: `${node} wrote down ${then} for something that came after ${first}: the later thing has the earlier time.`,
    expert: `An event stamped ${first} happened before one at ${node} that is stamped ${then}.`,
  }),
  timeFromNowhere: (node: string, l: Micros, pt: Micros, time: Micros, wrong: number) => ({
    eli5: `${node} wrote down ${formatTime(l)}, a time that its own clock does not show and nobody has told it.`,
    expert: `l = ${formatTime(l)} at ${node}, with pt = ${formatTime(pt)}, at ${formatTime(time)} of true time: no clock has been wrong by more than ${wrong} ms, and no message has brought this l.`,
  }),
  counterFromNowhere: (node: string, c: number, l: Micros) => ({
    eli5: `${node} has counted to ${c} within ${formatTime(l)}, and nobody had counted to ${c - 1} before.`,
    expert: `c = ${c} at ${node} for l = ${formatTime(l)} without an event (l, ${c - 1}) immediately before it.`,
  }),
};
