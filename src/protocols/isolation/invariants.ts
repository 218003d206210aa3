/** What each isolation level promises, judged by what clients were told; and the hospital's rule, judged by what the store holds. */
import { defineChecks, disksSurvive, nodeSelectors, violated, type Level } from "#sdk";
import type { Database } from "./database.ts";
import { invariantInfo, nobodyOnCall, type logEvents } from "./text.ts";
import { followHistory, NO_HISTORY } from "./history.ts";
import { DOCTORS, isAtLeast } from "./settings.ts";
import { versionAt } from "./store.ts";

const { defineInvariant } = defineChecks<typeof logEvents>();
const { one, getContext } = nodeSelectors<Database>("database");

/** No anomaly occurs that one of these levels is the first to forbid. */
const keeps = (level: Level & keyof typeof invariantInfo, weaker?: Level) =>
  defineInvariant({
    id: level,
    ...invariantInfo[level],
    assumes: [disksSurvive],
    guaranteed: (settings) => isAtLeast(settings, level),
    start: () => NO_HISTORY,
    step(before, step, world) {
      const history = followHistory(before, step, world);
      const { found } = history;
      return found && [level, weaker].includes(found.level) ? violated(found) : history;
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

export const monitors = [
  keeps("read-committed", "read-uncommitted"),
  keeps("snapshot-isolation"),
  keeps("serializable"),
  somebodyOnCall,
];
