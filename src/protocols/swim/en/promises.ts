/** What each promise is called, and what is said when it is broken. */
import { formatSeconds, type Micros } from "../../../kernel/time.ts";
import { plural } from "../../../text/plural.ts";

export const invariantInfo = {
  accuracy: {
    id: "accuracy",
    title: "Accuracy of confirmations",
    eli5: "Nobody is struck off who is there and could have said so: who was away for a moment only stays on the list.",
    source: "Das, Gupta & Motivala 2002 §4.2; Chandra & Toueg 1996",
  },
  noFalseSuspicion: {
    id: "no-false-suspicion",
    title: "No false suspicion",
    eli5: "Nobody comes under suspicion only because one way to them is blocked, as long as there is another way.",
    source: "Das, Gupta & Motivala 2002 §3.1",
  },
  strongCompleteness: {
    id: "completeness",
    title: "Strong completeness",
    eli5: "Who has really gone is struck off by everybody, within a time that is known beforehand.",
    source: "Das, Gupta & Motivala 2002 §4.3; Chandra & Toueg 1996",
  },
};

export const verdicts = {
  confirmedOutOfReach: (
    node: string,
    whom: string,
    time: Micros,
    timeout: Micros,
    periods: number,
  ) => ({
    eli5: `${node} has struck ${whom} off the list, and ${whom} is there. But for most of the time the two could not hear each other. Nothing was promised.`,
    expert: `${node} confirmed ${whom} as failed at ${formatSeconds(time)}, and ${whom} has not crashed. But within the last ${formatSeconds(timeout)} the two could reach each other for only ${periods} periods on end. Nothing was promised.`,
  }),
  falselyConfirmed: (
    node: string,
    whom: string,
    time: Micros,
    timeout: Micros,
    periods: number,
    rounds: number,
  ) => ({
    eli5: `${node} has struck ${whom} off the list. But ${whom} is there, and for most of the time nothing was in its way.`,
    expert: `${node} confirmed ${whom} as failed at ${formatSeconds(time)}. ${whom} has not crashed, and within the last ${formatSeconds(timeout)}, one suspicion time-out, the two could reach each other for ${periods} periods on end: each probes each at least once in ${rounds}.`,
  }),
  falselySuspected: (whom: string, node: string, spoilt: number, helpers: string) => ({
    eli5: `${whom} is well, and there was another way to it; but ${node} holds it for dead, or nearly.`,
    expert: `${node} has heard nothing of ${whom}, which is up and answers. ${plural(spoilt, "{n} way between the two was", "{n} ways between the two were")} disturbed; ${helpers}.`,
  }),
  crashUnnoticed: (whom: string, who: string, waited: Micros) => ({
    eli5: `${whom} has long been gone, and ${who} still has it on its list.`,
    expert: `${whom} has been down and nothing else has happened for ${formatSeconds(waited)}; ${who} has not confirmed it as failed.`,
  }),
};
