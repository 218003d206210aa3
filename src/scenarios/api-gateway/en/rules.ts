/** The gateway’s two rules. */
import type { Rule } from "../../../kernel/settings.ts";
import { AUTHENTICATE, RATE_LIMIT } from "../gateway.ts";

export const rules: readonly Rule[] = [
  {
    id: AUTHENTICATE,
    label: "authenticate",
    eli5: "The doorkeeper checks each club card. Without that, anybody gets in.",
    expert:
      "A request with an unknown API key gets 401. Off: it reaches a service, which checks nothing.",
    source: "RFC 9110, §15.5.2",
    realWorld: "Broken authentication is second in the OWASP API Security Top 10 of 2023.",
  },
  {
    id: RATE_LIMIT,
    label: "rate limit",
    eli5: "The doorkeeper stops a guest who comes too often. Without that, one guest can keep everybody waiting.",
    expert:
      "A request over its API key’s limit gets 429. Off: one client can fill a service’s queue.",
    source: "RFC 6585, §4",
    realWorld:
      "Amazon API Gateway and Envoy’s local rate limit filter both use a token bucket and answer 429 when it is empty.",
  },
];
