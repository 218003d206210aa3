/** What a learner may set, and what that does. */
import type { Parameter } from "../../../kernel/settings.ts";

const counts = (...values: readonly number[]) =>
  values.map((value) => ({ value: String(value), label: String(value) }));

export const parameters: readonly Parameter[] = [
  {
    id: "confirmations",
    label: "Confirmations (k)",
    help: "How many follow the plan: the first confirms the plan, the second confirms the first, and so on. It counts from the next night on.",
    values: counts(1, 0, 2, 3, 5, 10),
  },
  {
    id: "copies",
    label: "Copies per message",
    help: "How often each message is sent. One copy that arrives is enough.",
    values: counts(1, 2, 3, 10),
  },
];
