/** A minimal scenario for testing the protocol, with only its members, parameters, and invariants. */
import type { LessonScenario } from "#sdk";
import { bareRule } from "../../../sim/testing/bare.ts";
import { bareLesson } from "../../../sdk/testing/bare-lesson.ts";
import { accuracy, noFalseSuspicion, strongCompleteness } from "../invariants.ts";
import { parameters } from "../text.ts";
import { groupOf, swimLatency, swimTimers } from "../nodes.ts";
import { INCARNATION, INDIRECT_PROBE, SUSPICION } from "../parameters.ts";
import { memberRenderer } from "../view.ts";
import { MEMBER } from "../selectors.ts";

export function group(members: number, more: Partial<LessonScenario> = {}): LessonScenario {
  return bareLesson({
    id: "group",
    nodes: groupOf(members),
    links: () => ({ latency: swimLatency }),
    parameters: parameters.map((parameter) =>
      parameter.id === "members"
        ? { ...parameter, values: [{ value: String(members), label: "" }] }
        : parameter,
    ),
    rules: [SUSPICION, INDIRECT_PROBE, INCARNATION].map(bareRule),
    monitors: [strongCompleteness, accuracy, noFalseSuspicion],
    timers: swimTimers,
    renderers: { [MEMBER]: memberRenderer },
    ...more,
  });
}
