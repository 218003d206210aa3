/** The two rules of tracing, and what history knows them by. */
import type { Rule } from "../../../kernel/settings.ts";
import { PROPAGATE, WHOLE } from "../telemetry.ts";

export const rules: readonly Rule[] = [
  {
    id: PROPAGATE,
    label: "propagate context",
    eli5: "Each cook tells the next one the number of the pizza. Without it nobody knows which slips belong together.",
    expert:
      "Each call carries the trace id, the caller’s span id and the sampling decision. Off: every service begins a trace of its own.",
    source: "Sigelman et al. 2010, §2.2",
    realWorld:
      "Dapper put this into Google’s shared RPC library. Istio’s proxies record spans, but its documentation tells applications to propagate the tracing headers themselves.",
  },
  {
    id: WHOLE,
    label: "sample whole traces",
    eli5: "The first cook decides for all whether the slips about a pizza are kept. Without it the boss gets single slips.",
    expert:
      "The first service decides whether a trace is kept, and the others follow. Off: each decides by itself, and below 100 % traces have gaps.",
    source: "Sigelman et al. 2010, §4.4 and §4.6",
    realWorld:
      "OpenTelemetry’s default sampler follows the parent’s decision. Dapper’s collectors sample by a hash of the trace id, so that they keep or drop whole traces.",
  },
];
