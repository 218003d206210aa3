/** A bare group for tests of the protocol: members, knobs and promises, nothing that a lesson adds. */
import type { LessonScenario } from "../../../sdk/lesson-scenario.ts";
import { bareRule } from "../../../kernel/testing/bare.ts";
import { bareLesson } from "../../../sdk/testing/bare-lesson.ts";
import { accuracy, noFalseSuspicion, strongCompleteness } from "../invariants.ts";
import { knobs } from "../en/knobs.ts";
import { groupOf, swimLatency, swimTimers } from "../nodes.ts";
import { INCARNATION, INDIRECT_PROBE, SUSPICION } from "../parameters.ts";
import { memberPresenter } from "../view.ts";
import { MEMBER } from "../world.ts";

export function group(members: number, more: Partial<LessonScenario> = {}): LessonScenario {
  return bareLesson({
    id: "group",
    nodes: groupOf(members),
    links: () => ({ latency: swimLatency }),
    knobs: knobs.map((knob) =>
      knob.id === "members" ? { ...knob, values: [{ value: String(members), label: "" }] } : knob,
    ),
    rules: [SUSPICION, INDIRECT_PROBE, INCARNATION].map(bareRule),
    monitors: [strongCompleteness, accuracy, noFalseSuspicion],
    timers: swimTimers,
    presenters: { [MEMBER]: memberPresenter },
    ...more,
  });
}
