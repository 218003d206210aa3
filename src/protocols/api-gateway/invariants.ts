/** The gateway's guarantees. The checks look only at forwarded requests, never at a gateway's counters. */
import {
  clocksAgree,
  defineChecks,
  readClock,
  readMonotonic,
  violated,
  numberOf,
  type NodeId,
  type NodeState,
  type Settings,
  type World,
} from "#sdk";
import { API_KEYS } from "./api.ts";
import type { logEvents } from "./text.ts";
import { gateways } from "./gateway.ts";
import { limiterOf, minuteOf, type Clocks } from "./limiters.ts";

const { defineInvariant } = defineChecks<typeof logEvents>();

export const onlyKnownClients = defineInvariant<null>({
  id: "only-known-clients",
  title: "Only clients with a valid API key get through",
  eli5: "Nobody gets in without a club card.",
  source: "RFC 9110, §15.5.2",
  start: () => null,
  on: {
    log: {
      forwarded(_, { client, service }, { node, id }) {
        if (client in API_KEYS) return null;
        return violated({
          eli5: `${client} doesn’t have a real club card, but ${node} opened the door.`,
          expert: `${node} forwarded a request to ${service}, although ${client} has no valid API key.`,
          nodes: [client, node],
          events: [id],
        });
      },
    },
  },
});

/** Returns the current readings of a node's clocks. */
export const clocksOf = ({ clock }: NodeState, { time }: World): Clocks => ({
  now: readClock(clock, time),
  monotonic: readMonotonic(clock, time),
});

/** Returns how many requests of a client are remembered: more than any limiter allows in a minute. */
const remembered = ({ parameters }: Settings): number =>
  Math.max(300, 3 * numberOf(parameters["limit"]));

/** Returns whether the newest request exceeds the limit. The list starts with the newest. */
function exceeds(passed: readonly Clocks[], { parameters }: Settings): boolean {
  const newest = passed[0]!;
  if (parameters["limiter"] === "window")
    return (
      passed.filter((at) => minuteOf(at) === minuteOf(newest)).length >
      numberOf(parameters["limit"])
    );
  const limiter = limiterOf({ parameters });
  return passed.some((at, i) => i + 1 > limiter.bound(newest.monotonic - at.monotonic));
}

/** Remembers when requests were forwarded, by gateway and client. */
export const withinLimit = defineInvariant<
  Readonly<Record<NodeId, Record<NodeId, readonly Clocks[]>>>
>({
  id: "within-limit",
  title: "Each gateway enforces its rate limit between restarts",
  eli5: "Each doorkeeper stops a guest who asks too often.",
  source: "RFC 6585, §4",
  assumes: [clocksAgree],
  start: () => ({}),
  on: {
    log: {
      "counters-reset": (all, _, { node }) => ({ ...all, [node]: {} }),
      forwarded(all, { client }, { node, id }, world) {
        const gateway = world.node(node);
        const passed = [clocksOf(gateway, world), ...(all[node]?.[client] ?? [])];
        if (!exceeds(passed, gateways.getContext(gateway)!))
          return {
            ...all,
            [node]: { ...all[node], [client]: passed.slice(0, remembered(world.settings)) },
          };
        return violated({
          eli5: `${client} asked too many times, but ${node} didn’t say stop.`,
          expert: `${node} forwarded more requests from ${client} than the rate limit allows.`,
          nodes: [client, node],
          events: [id],
        });
      },
    },
  },
});
