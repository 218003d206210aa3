/** What each promise is called, and what is said when it is broken. */
import { formatSpan, formatSeconds, type Micros } from "../../../kernel/time.ts";

export const invariantInfo = {
  noTrafficToTheDead: {
    id: "no-traffic-to-the-dead",
    title: "No traffic to the dead",
    eli5: "Nobody is sent to a till where nobody sits, once there was time to notice.",
    source: "Chandra & Toueg 1996, strong completeness; here with a bound",
  },
  everyRequestAnswered: {
    id: "answered",
    title: "Every request is answered",
    eli5: "People at a till whose cashier has gone are sent to another till.",
    source: "Lamport 1977, liveness; here with a bound",
  },
  noPhantoms: {
    id: "no-phantoms",
    title: "No phantom requests",
    eli5: "The tally of a till has no strokes for shoppers who are not there.",
    source: "nginx, proxy_read_timeout; HAProxy Configuration Manual, timeout server",
  },
};

export const verdicts = {
  sentToTheDead: (peer: string, waited: Micros, time: Micros, bound: Micros) => ({
    eli5: `Somebody is sent to till ${peer}, where nobody has answered for ${formatSpan(waited)}.`,
    expert: `At ${formatSeconds(time)} a request was sent to ${peer}, which had been dead for ${formatSpan(waited)}; a check notices within ${formatSpan(bound)}.`,
  }),
  requestLost: (server: string, op: string, since: Micros, waited: Micros) => ({
    eli5: `A shopper stood at till ${server} when its cashier went. Nobody has told the shopper to go elsewhere.`,
    expert: `Request ${op} was lost with ${server} at ${formatSeconds(since)}; ${formatSpan(waited)} later nobody has it, and its client has no answer.`,
  }),
  phantom: (server: string, op: string) => ({
    eli5: `There is still a stroke for a shopper at till ${server} who got lost long ago. Till ${server} looks busier than it is.`,
    expert: `Request ${op} was lost on its way and still counts against ${server}, although the balancer has waited for longer than its request timeout.`,
  }),
};
