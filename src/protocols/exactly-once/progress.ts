/** The progress check of the bank. A refusal for lack of money counts as service. */
import {
  clientsServed,
  groupFault,
  MILLISECOND,
  numberOf,
  ruleOn,
  SECOND,
  type Micros,
  type NodeId,
  type Settings,
  type World,
} from "#sdk";
import { bankIn, bankOf } from "./selectors.ts";
import { DEDUPE, QUEUE } from "./state.ts";

/** With slower links, a client that doesn't retry gives up before the response arrives. */
const LIMITS = { maxDelay: 450 * MILLISECOND };
/** A round trip, plus the time that the bank takes to work through a full queue. */
const SERVICE: Micros = 3 * SECOND;

/** Returns the longest time until a client retries or gives up, allowing for a slow clock. */
function longestTimeout({ parameters }: Settings): Micros {
  return Math.ceil(1.12 * Math.max(numberOf(parameters["resend"]), 1.5 * SECOND));
}

/** A bank that executes every copy of a request is overloaded by clients that retry faster than it can write. */
function overloadFault(world: World): string | null {
  const queue = bankOf(world)?.queue ?? [];
  const executesCopies = !ruleOn(world.settings, DEDUPE) || queue.some(({ id }) => id === null);
  return executesCopies && queue.length >= QUEUE / 2 ? "retries have overloaded the bank" : null;
}

/** Shortening the retry timeout doesn't affect a timer that is already running. */
function timerFault(world: World, id: NodeId): string | null {
  const { calls, timers } = world.node(id);
  const latest = world.time + longestTimeout(world.settings);
  const isWaiting = calls.length > 0 && timers.some(({ time }) => time > latest);
  return isWaiting ? `${id} is still waiting for its earlier, longer retry timeout` : null;
}

export const progress = clientsServed({
  within: (settings) => longestTimeout(settings) + SERVICE,
  served: ({ data }) => data?.["answered"] === true,
  blockedBy: (world, id) =>
    groupFault(world, [bankIn(world), id], LIMITS) ?? overloadFault(world) ?? timerFault(world, id),
});
