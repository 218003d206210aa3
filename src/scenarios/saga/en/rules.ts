/** What each rule is for, and what history knows it by. */
import type { Rule } from "../../../kernel/settings.ts";

const SAGAS = "Garcia-Molina and Salem 1987";
const SEATA = "Seata, service design for sagas";

export const rules: readonly Rule[] = [
  {
    id: "compensate",
    label: "compensate",
    eli5: "If the trip is off, cancel everything that you have booked for it.",
    expert:
      "When a step fails, the orchestrator runs the compensations of the earlier steps, in reverse order. Off: it only reports the failure, and the earlier bookings stay.",
    source: SAGAS,
    realWorld:
      "It is the guarantee of the 1987 paper: either all transactions of a saga complete, or compensating transactions amend the partial execution.",
  },
  {
    id: "durable-orchestrator",
    label: "durable orchestrator",
    eli5: "Write down whom you are phoning, so that you can go on after a nap.",
    expert:
      "The orchestrator writes the saga’s state to disk before each message. Off: a crash makes it forget the saga, and nobody completes or compensates it.",
    source: SAGAS,
    realWorld:
      "Workflow engines such as Temporal are built around it: they persist the result of each step, and resume the workflow from there.",
  },
  {
    id: "idempotent-steps",
    label: "idempotent steps",
    eli5: "If you are asked twice about the same trip, do not book twice.",
    expert:
      "A service remembers its answer for each trip, and repeats it. Off: a step that is sent again, after a lost answer or a restart, books again.",
    source: SEATA,
    realWorld:
      "Temporal’s documentation recommends it, because the engine retries the steps of a workflow.",
  },
  {
    id: "remember-cancel",
    label: "remember cancellations",
    eli5: "If you hear that a trip is off, do not book it later, even if a late call asks you to.",
    expert:
      "A service ignores a step whose compensation it has seen. Off: a step that is overtaken by its compensation books a place that nobody cancels.",
    source: SEATA,
    realWorld:
      "Apache ServiceComb Saga had such a report (issue 346): a slow hotel booking timed out, its compensation ran first, and the booking stayed confirmed.",
  },
];
