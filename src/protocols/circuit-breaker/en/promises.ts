/** What each promise is called, and what is said when it is broken. */
import { formatSeconds, type Micros } from "../../../kernel/time.ts";
import { plural } from "../../../text/plural.ts";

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
