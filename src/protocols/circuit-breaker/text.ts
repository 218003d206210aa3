/** The text that this protocol shows to learners. */
import { formatSeconds, plural, type LogEvents, type Micros } from "#sdk";

// Each note as a sentence: to a child (three houses order bread by telephone from one bakery, where a pile of order slips grows), and to an expert with its source.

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

// What each promise is called, and what is said when it is broken.

export const invariantInfo = {
  goodputReturns: {
    id: "goodput-returns",
    title: "Goodput returns",
    eli5: "When the baker is well again, those who call get their bread again soon.",
    source: "Bronson et al. 2021, metastable failures",
  },
  retriesBounded: {
    id: "retries-bounded",
    title: "Bounded retry amplification",
    eli5: "If you call again too often, you have no coins left for it.",
    source: "Beyer et al. 2016, Site Reliability Engineering, ch. 21",
  },
  retriesSpread: {
    id: "retries-spread",
    title: "No synchronised retries",
    eli5: "Those who hung up at the same moment do not all call again at the same moment.",
    source: "Brooker 2015, Exponential backoff and jitter",
  },
};

export const verdicts = {
  stillOverloaded: (since: Micros, sample: number, answered: number) => ({
    eli5: `The baker has been well since ${formatSeconds(since)}. Of the last ${sample} who called, ${answered} got their bread.`,
    expert: `No trigger since ${formatSeconds(since)}, and of the last ${sample} requests ${answered} were answered: the overload sustains itself.`,
  }),
  overBudget: (node: string, retries: number, requests: number, saved: number) => ({
    eli5: `At ${node} they have called again ${retries} times for ${requests} orders.`,
    expert: `${node} has sent ${retries} retries for ${requests} requests; the budget allows a tenth, and ${saved} saved up.`,
  }),
  herd: (node: string, retries: number, time: Micros) => ({
    eli5: `At ${node}, ${plural(retries, "{n} calls", "{n} call")} again in the very same moment.`,
    expert: `At ${formatSeconds(time)} ${node} sends ${retries} retries in one instant: they failed together, waited the same time, and come back as a herd.`,
  }),
};

/** What the inspector’s rows are for, by their names. */
export const help = {
  "under way": "Attempts that were sent and are neither answered nor timed out.",
  "to try again": "Requests whose attempt has failed and that wait for their next one.",
  "failed of the last ten": "What the breaker looks at: half of ten, and it opens.",
  "retry budget": "Each request adds a tenth, each retry takes one; five can be saved up.",
  failed: "Requests that nobody answered in time, and those that were refused.",
  refused: "Of the failed: refused at once, because the breaker was open.",
  "answers too late": "Answers that nobody waited for any more: work for nothing.",
};

/** For rows that their name does not identify. */
export const rowHelp = {
  waiting:
    "The queue, first come, first served. It does not know who has given up. A crash forgets it.",
};
