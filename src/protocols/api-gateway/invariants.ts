/** What the services may rely on. The judges look at what is forwarded, never at a gateway’s counters. */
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
  title: "Only clients with a valid API key are let through",
  eli5: "Nobody gets in without a club card.",
  source: "RFC 9110, §15.5.2",
  start: () => null,
  on: {
    log: {
      forwarded(_, { client, service }, { node, id }) {
        if (client in API_KEYS) return null;
        return violated({
          eli5: `${client} has no real club card, but ${node} has opened the door.`,
          expert: `${node} has forwarded a request to ${service}, although ${client} has no valid API key.`,
          nodes: [client, node],
          events: [id],
        });
      },
    },
  },
});

/** What a node’s own clocks show now. */
export const clocksOf = ({ clock }: NodeState, { time }: World): Clocks => ({
  now: readClock(clock, time),
  monotonic: readMonotonic(clock, time),
});

/** Returns how many requests of a client are remembered: more than any limiter allows in a minute. */
const remembered = ({ parameters }: Settings): number =>
  Math.max(300, 3 * numberOf(parameters["limit"]));

/** Whether the newest of these requests, which comes first, is one too many. */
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
  title: "Between restarts, each gateway keeps its limiter’s bound",
  eli5: "Each doorkeeper stops a guest who comes too often.",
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
          eli5: `${client} has come too often, but ${node} has opened the door again.`,
          expert: `${node} has forwarded more requests of ${client} than the rate limit allows.`,
          nodes: [client, node],
          events: [id],
        });
      },
    },
  },
});
