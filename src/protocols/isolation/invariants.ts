/** What each isolation level guarantees, the hospital's on-call constraint, and progress. */
import {
  defineChecks,
  disksSurvive,
  nodeSelectors,
  violated,
  clientsServed,
  groupFault,
  LEVELS,
  MILLISECOND,
  SECOND,
  type Level,
  type NodeId,
  type World,
} from "#sdk";
import type { Database } from "./database.ts";
import type { Doctor } from "./doctor.ts";
import { invariantInfo, nobodyOnCall, type logEvents } from "./text.ts";
import { followHistory, NO_HISTORY } from "./history.ts";
import { DOCTORS, isAtLeast, isRepeatableRead } from "./settings.ts";
import { versionAt } from "./store.ts";

const { defineInvariant } = defineChecks<typeof logEvents>();
const { one, getContext } = nodeSelectors<Database>("database");

/** No anomaly occurs that this level or a weaker one forbids. */
const levelHolds = (level: Level & keyof typeof invariantInfo) =>
  defineInvariant({
    id: level,
    ...invariantInfo[level],
    assumes: [disksSurvive],
    guaranteed: (settings) => isAtLeast(settings, level),
    start: () => NO_HISTORY,
    // Dirty reads are recognized without the search for cycles.
    missed: ({ missed }) => (level === "read-committed" ? null : missed),
    step(before, step, world) {
      const history = followHistory(before, step, world);
      const found = history.first.find(
        (anomaly) => LEVELS.indexOf(anomaly.level) <= LEVELS.indexOf(level),
      );
      return found ? violated(found) : history;
    },
  });

/** No anomaly occurs except for phantoms (PL-2.99 in Adya, Liskov, and O'Neil 2000). */
const repeatableRead = defineInvariant({
  id: "repeatable-read",
  ...invariantInfo["repeatable-read"],
  assumes: [disksSurvive],
  guaranteed: (settings) => isRepeatableRead(settings) || isAtLeast(settings, "serializable"),
  start: () => NO_HISTORY,
  missed: ({ missed }) => missed,
  step(before, step, world) {
    const history = followHistory(before, step, world);
    const found = history.first.find(({ name }) => name !== "phantom");
    return found ? violated(found) : history;
  },
});

const somebodyOnCall = defineInvariant<null>({
  id: "somebody-on-call",
  ...invariantInfo["somebody-on-call"],
  assumes: [disksSurvive],
  guaranteed: (chosen) =>
    isAtLeast(chosen, "serializable") || chosen.parameters["data"] === "document",
  start: () => null,
  on: {
    log: {
      committed: (_, { by }, { id, node }, world) =>
        DOCTORS.some((doctor) => versionAt(getContext(one(world))!, doctor).value === "on")
          ? null
          : violated({ ...nobodyOnCall(by), nodes: [node], events: [id] }),
    },
  },
});

const doctors = nodeSelectors<Doctor>("client");

/** A transaction takes up to six messages, and a doctor gives up on it after 1.5 s. */
const LIMITS = { maxDelay: 225 * MILLISECOND };
/** The time limit allows for this many aborted attempts. */
const RETRIES = 3;

/** Optimistic concurrency control guarantees only that one of two conflicting transactions commits, not which one. */
function conflictFault(world: World, id: NodeId): string | null {
  const node = world.node(id);
  const { number, callId } = doctors.getContext(node)!;
  if (node.calls.length === 0 || number - callId < RETRIES) return null;
  const rival = DOCTORS.find((other) => other !== id)!;
  const isActive =
    world.settings.parameters["workload"] !== "off" || world.node(rival).calls.length > 0;
  return isActive ? `${id}’s transaction keeps conflicting with ${rival}’s` : null;
}

const progress = clientsServed({
  within: 6 * SECOND,
  blockedBy: (world, id) => groupFault(world, ["db", id], LIMITS) ?? conflictFault(world, id),
});

export const monitors = [
  levelHolds("read-committed"),
  repeatableRead,
  levelHolds("snapshot-isolation"),
  levelHolds("serializable"),
  somebodyOnCall,
  progress,
];
