/** What each rule is for, and what history knows it by. */
import type { Rule } from "../../../kernel/settings.ts";
import {
  HEALTH_CHECK,
  REDISPATCH,
  REQUEST_TIMEOUT,
} from "../../../protocols/load-balancing/state.ts";

export const rules: readonly Rule[] = [
  {
    id: HEALTH_CHECK,
    label: "health check",
    eli5: "Every half second the assistant calls “Are you there?” to each till. Who does not answer twice in a row gets no more shoppers. Without it, shoppers are sent to a till where nobody sits.",
    expert:
      "Active health checks: a probe to each server at a fixed interval, out after `fall` failures in a row, back after `rise` successes. Off: requests go to servers that are down or cut off, as often as the algorithm says.",
    source: "HAProxy Configuration Manual, check, inter, fall, rise",
    realWorld:
      "Open-source nginx has no active checks: a server is left out for 10 s (fail_timeout) after one request has failed at it (max_fails), so users’ requests are the probes; active ones are part of NGINX Plus. HAProxy has checked every 2 s, out after 3 failures and back after 2 successes, since its early versions (defaults in 1.1.27).",
  },
  {
    id: REDISPATCH,
    label: "redispatch",
    eli5: "People who stood at a till when its cashier left are shown to another till. Without it, they stand there until they go home.",
    expert:
      "When a server is taken out, or tells that it has started anew, requests that it has not answered are dispatched to others. Off: nobody else gets them. The price is at-least-once: a server that only paused may have served them, too.",
    source: "HAProxy Configuration Manual, option redispatch",
    realWorld:
      "nginx passes a request on to the next server after an error or a timeout; since 1.9.13 (2016) no longer a POST, LOCK or PATCH that was sent already, because it might take effect twice. HAProxy retries elsewhere only with “option redispatch”.",
  },
  {
    id: REQUEST_TIMEOUT,
    label: "request timeout",
    eli5: "The assistant keeps a tally of who was sent to which till. If nothing has been heard of a shopper for 15 seconds, the stroke is crossed out. Without it, a till looks busy for ever because of shoppers who got lost on the way.",
    expert:
      "A request that has had no answer for 15 s, as long as clients wait, counts against its server no more. Off: each request that a cut takes stays in the count for ever, and algorithms that look at counts avoid an idle server.",
    source: "nginx, proxy_read_timeout; HAProxy Configuration Manual, timeout server",
    realWorld:
      "nginx closes a connection on which a server has sent nothing for 60 s (the default of proxy_read_timeout), and until then the request counts in least_conn.",
  },
];
