/** The words of sagas that only this lesson's texts use, in English. */
import type { Term } from "#sdk";

const TOPIC = "Transactions";

export const terms: readonly Term[] = [
  {
    id: "saga",
    term: "saga",
    about: TOPIC,
    eli5: "Booking one thing after another, and cancelling them if one cannot be had.",
    expert:
      "A sequence of local transactions, each of which commits at once. Either all complete, or those that have are compensated (Garcia-Molina and Salem 1987). It gives no isolation.",
    related: ["compensating-transaction", "orchestrator", "two-phase-commit"],
  },
  {
    id: "compensating-transaction",
    term: "compensating transaction",
    also: ["compensation"],
    about: TOPIC,
    eli5: "Phoning again to cancel what you have booked.",
    expert:
      "A new transaction that amends the effect of a committed one. It does not restore the old state: others may have seen or changed the data meanwhile.",
    related: ["saga", "idempotent"],
  },
  {
    id: "orchestrator",
    term: "orchestrator",
    about: TOPIC,
    eli5: "The travel agent, who phones everybody in turn.",
    expert:
      "The process that sends the steps and compensations of a saga, and logs where it stands. In a choreography there is none: each service reacts to the events of the others.",
    related: ["saga", "coordinator"],
  },
];
