/** What each rule is for, and what history knows it by. */
import type { Rule } from "../../../kernel/settings.ts";
import { DEDUPLICATE, REPORT_STORED_STATE, TERMINAL_IS_FINAL } from "../agent.ts";
import { ONE_AWARD } from "../manager.ts";

export const rules: readonly Rule[] = [
  {
    id: DEDUPLICATE,
    label: "deduplicate",
    eli5: "The baker looks at the number on your order. The same number means the same cake.",
    expert:
      "An agent stores the messageId with the task, and answers a copy with that task. Off: each copy creates a task.",
    source: "A2A 1.0 §3.3.1",
    realWorld:
      "A2A 1.0 leaves it optional. @a2a-js/sdk 1.3.0 creates two tasks for a message that is sent twice.",
  },
  {
    id: ONE_AWARD,
    label: "one award",
    eli5: "If the baker does not answer, you ask again. You do not order from another one.",
    expert:
      "After a timeout the manager asks the same contractor again. Off: it announces the job again, although the first contractor may still work.",
    source: "Smith 1980 (the award); A2A 1.0 §3.1.3 (polling)",
    realWorld:
      "Work queues such as Amazon SQS choose otherwise: after the visibility timeout another worker gets the job, so it may be done twice.",
  },
  {
    id: TERMINAL_IS_FINAL,
    label: "terminal is final",
    eli5: "An order that is crossed out in the baker’s book stays crossed out.",
    expert:
      "The first terminal state that is stored stays. Off: a completion overwrites a cancellation.",
    source: "A2A 1.0 §3.1.1, §3.1.5",
    realWorld:
      "@a2a-js/sdk 1.3.0 keeps it for status updates: it does not store another state for a task that has ended.",
  },
  {
    id: REPORT_STORED_STATE,
    label: "report stored state",
    eli5: "The baker looks into the order book before telling you anything.",
    expert:
      "An agent reports the state that its store holds. Off: it reports a completion even if the store has refused it.",
    source: "A2A 1.0 §3.1.2",
    realWorld:
      "With @a2a-js/sdk 1.3.0 and a store that takes 10 ms, a stream can end with “completed” while the stored task is canceled.",
  },
];
