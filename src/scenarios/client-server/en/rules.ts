/** The client’s two rules, and what history knows them by. */
import type { Rule } from "../../../kernel/settings.ts";
import { RETRY, TIMEOUT } from "../client.ts";

export const rules: readonly Rule[] = [
  {
    id: TIMEOUT,
    label: "timeout",
    eli5: "If no pancake comes for a long time, you stop waiting. Without it you stand at the hatch for ever when your slip is lost.",
    expert:
      "A call without a response ends after a fixed time. Off: a single lost message makes the client wait for ever.",
    source: "gRPC documentation, Deadlines",
    realWorld:
      "gRPC sets no deadline by itself, and Python’s Requests has no timeout by default: their documentation warns that a call may hang. Pylint (W3101) and Ruff (S113) report calls without one.",
  },
  {
    id: RETRY,
    label: "retry",
    eli5: "If no pancake comes, you write a second slip. Without it one lost slip leaves you hungry.",
    expert:
      "A client that has had no response in time sends its request once more. Off: a request that is lost is never served.",
    source: "Birrell & Nelson 1984, §3.2",
    realWorld:
      "Birrell and Nelson’s callers retransmit until the server acknowledges. In their standard mode the AWS SDKs make three attempts by default.",
  },
];
