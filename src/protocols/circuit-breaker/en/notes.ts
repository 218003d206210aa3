/**
 * Each note as a sentence: to a child (three houses order bread by telephone from one bakery, where a pile of order slips grows), and to
 * an expert with its source.
 */
import { plural } from "../../../text/plural.ts";
import type { LogEvents } from "../../notes.ts";

/** How many of the last attempts have failed. */
interface Failures {
  readonly failures: number;
  readonly of: number;
}

/** How many attempts have failed at once, and how many of their requests are tried again. */
interface WereReset {
  readonly failed: number;
  readonly again: number;
}

export const logEvents = {
  opened: (c, { failures, of }: Failures) => ({
    eli5: `At ${c}, ${failures} of the last ${of} calls came to nothing. They leave the telephone alone for a while.`,
    expert: `${c}’s breaker opens: ${failures} of its last ${of} attempts have failed. Requests are refused at once until the sleep window is over.`,
    source: "Nygard 2007, Circuit Breaker",
    weight: "turn",
  }),
  tries: (c, _: Failures) => ({
    eli5: `At ${c}, one of them may try a single call.`,
    expert: `${c}’s breaker is half-open: one request goes through as a trial, all others are refused.`,
    source: "Nygard 2007, Circuit Breaker",
  }),
  closed: (c, _: Failures) => ({
    eli5: `The one call from ${c} was answered. Everybody there may call again.`,
    expert: `${c}’s trial was answered in time: its breaker closes.`,
    source: "Nygard 2007, Circuit Breaker",
    weight: "turn",
  }),
  "still-failing": (c, _: Failures) => ({
    eli5: `The one call from ${c} came to nothing. They wait again.`,
    expert: `${c}’s trial has failed: its breaker opens for another sleep window.`,
    source: "Nygard 2007, Circuit Breaker",
  }),
  reset: (c, { failed, again }: WereReset) => ({
    eli5: `At ${c} the line went dead: ${plural(failed, "{n} order is", "{n} orders are")} lost. ${again} of them will be made again.`,
    expert: `${c}’s connections are reset: ${plural(failed, "{n} attempt fails at once", "{n} attempts fail in one instant")}, ${again} will be retried.`,
    source: "RFC 9293 §3.5.2",
  }),
  "started-empty": (s) => ({
    eli5: `The bakery ${s} opens again. The pile of slips is gone.`,
    expert: `${s} starts with an empty queue, and resets the connections of all callers.`,
    source: "Gray 1985, fail-fast modules",
    weight: "turn",
  }),
} satisfies LogEvents;
