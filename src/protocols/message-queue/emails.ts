/** A table of what became of the latest jobs, which shows a lost job even though no node has a trace of it. */
import { defineChecks, type TableCell, type World } from "#sdk";
import { jobName } from "./job-name.ts";
import { after, isOpen, type JobOutcome, type Outcomes } from "./outcomes.ts";
import { deadOf, isStillLive, queueOf } from "./selectors.ts";
import type { logEvents } from "./text.ts";

const SHOWN = 3;

function cellOf(job: string, outcome: JobOutcome, world: World): TableCell {
  if (outcome.done > 1) return { text: `sent ${outcome.done} times`, tone: "traitor" };
  if (outcome.done === 1) return { text: "✓ sent", tone: "client" };
  const isKept = [...queueOf(world), ...deadOf(world)].some(({ body }) => body.id === job);
  if (!isOpen(outcome)) return { text: "set aside", tone: "candidate" };
  return isKept || isStillLive(job, world)
    ? { text: "not sent yet", state: "open" }
    : { text: "lost forever", tone: "traitor" };
}

export const emails = defineChecks<typeof logEvents>().defineMetric<Outcomes>({
  id: "emails",
  current: true,
  start: () => new Map(),
  // A crash can lose a job. Copying the state makes the page redraw the figure.
  on: { log: after, crash: (outcomes) => new Map(outcomes) },
  read: () => [],
  figure: (outcomes, world) =>
    outcomes.size === 0
      ? null
      : {
          type: "table",
          title: "What happened to each job",
          rows: [...outcomes].slice(-SHOWN).map(([job, outcome]) => ({
            label: jobName(job),
            cells: [cellOf(job, outcome, world)],
          })),
        },
});
