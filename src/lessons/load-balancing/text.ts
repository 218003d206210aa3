/** The text that this lesson shows to learners. */
import { workloadParameter, integerRange, type Parameter, type Rule } from "#sdk";
import { HEALTH_CHECK, REDISPATCH, REQUEST_TIMEOUT } from "../../protocols/load-balancing/state.ts";

// What each rule is for, and what history knows it by.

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

// What a learner may set, and what that does.

export const parameters: readonly Parameter[] = [
  {
    id: "algorithm",
    label: "Algorithm",
    help: "Which server gets the next request.",
    values: [
      { value: "round-robin", label: "Round robin", help: "Each in turn." },
      { value: "random", label: "Random", help: "One drawn at random." },
      {
        value: "two-choices",
        label: "Two choices",
        help: "Of two drawn at random, the one with fewer requests.",
      },
      {
        value: "least-connections",
        label: "Least connections",
        help: "The one of all with the fewest requests.",
      },
      {
        value: "weighted",
        label: "Weighted",
        help: "In turn, but s1 as often as its weight says.",
      },
    ],
  },
  {
    id: "load",
    label: "Load (ρ)",
    help: "How much the clients ask, as a share of what all servers can do at full speed.",
    values: [
      { value: "70%", label: "70%" },
      { value: "30%", label: "30%" },
      { value: "50%", label: "50%" },
      { value: "80%", label: "80%" },
      { value: "90%", label: "90%" },
      { value: "95%", label: "95%" },
    ],
    range: { min: "1%", max: "150%" },
  },
  {
    id: "speed",
    label: "Speed of s1",
    help: "How fast server s1 works. The others work at full speed.",
    values: [
      { value: "100%", label: "100%" },
      { value: "50%", label: "50%" },
      { value: "25%", label: "25%" },
    ],
    range: { min: "1%", max: "200%" },
  },
  {
    id: "weight",
    label: "Weight of s1",
    help: "How much of a full share s1 gets under “Weighted.” Nothing else looks at it.",
    values: [
      { value: "100%", label: "100%" },
      { value: "50%", label: "50%" },
      { value: "25%", label: "25%" },
    ],
    range: { min: "1%", max: "400%" },
  },
  {
    id: "servers",
    label: "Servers",
    help: "How many servers stand behind the balancer. The load grows with them. Chosen before a run starts.",
    values: ["5", "10", "20", "50"].map((value) => ({ value, label: value })),
    atStart: true,
    range: integerRange(1, 50),
  },
  // The load setting controls the request rate, so this one is only a switch.
  {
    ...workloadParameter,
    help: "Whether clients send requests on their own.",
    values: [
      { value: "on", label: "On" },
      { value: "off", label: "Off" },
    ],
  },
];

/** What the presets’ buttons say, by their ids. */
export const presetTexts = {
  "slow-server": {
    label: "Slow down s1",
    key: "S",
    help: "s1 works at a quarter of its speed, or at full speed again.",
  },
  kill: {
    label: "Crash the busiest server",
    key: "K",
    help: "The server with most requests crashes, and restarts after six seconds.",
  },
  nap: {
    label: "Pause the busiest server",
    key: "N",
    help: "The server with most requests is paused for three seconds: longer than a health check waits.",
  },
  blip: {
    label: "Cut off s1 briefly",
    key: "Q",
    help: "Balancer and s1 do not hear each other for 0.4 seconds: too short for a health check, and long enough to lose a request.",
  },
  rush: {
    label: "Traffic spike",
    key: "R",
    help: "Twenty requests at once.",
  },
};
