/** Checks that a lesson flags the violations that it plays through. */
import { expect } from "vitest";
import { withDefaultLabels } from "../../sdk/view/violation-labels.ts";
import type { LessonScenario } from "#sdk";
import type { Run } from "../../sim/run.ts";
import { isFalse } from "../../sim/monitor.ts";
import type { Micros } from "../../sim/time.ts";
import type { TraceEvent } from "../../sim/trace.ts";
import type { LessonScene } from "../../sdk/teaching/scenes.ts";
import type { SceneSegment } from "../../sdk/teaching/stops.ts";

/**
 * Returns the IDs of the invariants that are false at the end of a segment's last beat, if none of its beats flagged a
 * violation. One flagged beat is enough, because most invariants stay violated after the system recovers. A last beat
 * that has its own `flag none` opts out.
 *
 * @param stops - The times at which each of the segment's parts stops, in simulated µs.
 * @param traces - The events of each run on the stage.
 */
export function unflaggedViolations(
  scene: LessonScene,
  { opens, parts }: SceneSegment,
  stops: readonly (readonly Micros[])[],
  traces: readonly (readonly TraceEvent[])[],
): readonly string[] {
  const beats = parts.flatMap((part, i) => {
    const end =
      stops
        .slice(0, i + 1)
        .flat()
        .at(-1) ?? opens;
    if (part.type !== "beat") return [];
    return [{ own: part.flags, violated: traces.flatMap((events) => falseAt(end, events)) }];
  });
  const isFlagged = beats.some(({ own, violated }) =>
    (own ?? scene.flags ?? []).some((id) => violated.includes(id)),
  );
  const last = beats.at(-1);
  return isFlagged || !last || last.own?.length === 0 ? [] : last.violated;
}

/** Returns the IDs of the invariants that are false at `time`, in simulated µs. */
function falseAt(time: Micros, events: readonly TraceEvent[]): readonly string[] {
  const latest = new Map<string, boolean>();
  for (const event of events)
    if (event.type === "verdict" && event.time <= time)
      latest.set(event.data.monitor, isFalse(event.data.result));
  return [...latest.keys()].filter((id) => latest.get(id));
}

/**
 * Returns the IDs of the invariants that became false after `from` and are still false at `to` (in simulated µs), unless
 * the stage flags some violation by then. An empty list of `flags`, from `flag none`, opts out.
 */
export function unflaggedBetween(
  run: Run<LessonScenario>,
  [from, to]: readonly [Micros, Micros],
  flags: readonly string[] | undefined,
): readonly string[] {
  const events = run.events(1, run.world.lastEvent);
  const [before, after] = [falseAt(from, events), falseAt(to, events)];
  const isCovered = flags?.length === 0 || after.some((id) => flags?.includes(id));
  return isCovered ? [] : after.filter((id) => !before.includes(id));
}

/** The most characters in a flag's label that fit on a small phone. */
const MAX_LABEL_LENGTH = 44;

/** Fails the test unless each of these invariants exists and has short labels for its flag. */
export function expectLabels(
  { id: lesson, monitors, violations }: LessonScenario,
  flags: readonly string[] = [],
): void {
  for (const flag of flags) {
    expect(monitors.map(({ id }) => id)).toContain(flag);
    const labels = withDefaultLabels(violations)[flag];
    expect(labels, `add “${flag}” to the \`violations\` of ${lesson}`).toBeDefined();
    expect(
      labels!.filter(({ length }) => length > MAX_LABEL_LENGTH),
      "too long",
    ).toEqual([]);
  }
}
