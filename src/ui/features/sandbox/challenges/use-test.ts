import { useStore } from "zustand";
import { endOf, type Challenge } from "../../../../sandbox/content/challenges/challenge.ts";
import {
  verdictsOf,
  type GradedRun,
  type Verdict,
} from "../../../../sandbox/content/challenges/grades.ts";
import { problemWith } from "../../../../sandbox/content/challenges/rules.ts";
import { useLab, usePage, useRun } from "../../../components/lab-context.ts";
import { stepsOf } from "../../../store/design-scripts.ts";
import { getDesigns } from "../../../store/designs.ts";
import { createGrading, fingerprintOf } from "../../../store/grading.ts";
import { progress } from "../../../store/progress.ts";

/** A replay starts this long before its moment, in simulated µs. */
const LEAD_IN = 1_500_000;
/** A replay pauses this long after its moment, in simulated µs, so that the consequences are on screen. */
const AFTERMATH = 1_000_000;

export const grading = createGrading(
  () =>
    new Worker(new URL("../../../../worker/grading.worker.ts", import.meta.url), {
      type: "module",
    }),
  progress,
);

/** Returns what Undo calls a graded run. It's also how the pane recognizes that the run is open. */
function changeName({ title }: Challenge, seed: number): string {
  return `watching run ${seed} of “${title}”`;
}

export type Test = ReturnType<typeof useTest>;

/** Returns the user's design, its latest test against a challenge, and the actions that test it and watch it. */
export function useTest(challenge: Challenge) {
  const lab = useLab();
  const designs = getDesigns(lab);
  // The design follows from these lines, so the component renders again whenever it changes.
  useRun((run) => [run.start, ...stepsOf(run).map(({ text }) => text)].join("\n"));
  const change = usePage((page) => page.replacedRuns.at(-1)?.change);
  const grade = useStore(grading.store, ({ grades }) => grades[challenge.id]);
  const design = designs.current();
  const isOutdated = grade !== undefined && grade.fingerprint !== fingerprintOf(challenge, design);

  async function play({ script, seed }: GradedRun, at: number | null): Promise<void> {
    const { speed } = lab.page.getState();
    if (await designs.showRun(() => script, changeName(challenge, seed))) return;
    if (at !== null) await lab.playbackControls.seek(at - LEAD_IN);
    await lab.playbackControls.playTo(at === null ? endOf(challenge) : at + AFTERMATH, speed);
  }

  return {
    design,
    problem: problemWith(challenge, design),
    /** Each goal's worst result in the latest test, or null before the first one. */
    verdicts: grade ? verdictsOf(grade.runs) : null,
    isOutdated,
    /** The seed of the graded run that is on the canvas, if there is one. */
    watchedSeed: grade?.runs.find(({ seed }) => changeName(challenge, seed) === change)?.seed,
    start: (): void => void grading.test(challenge, designs.current()),
    /** Plays the run in which a goal did worst. If one moment shows the problem, it plays only that moment. */
    replay: ({ run, at }: Verdict): void => void play(run, at),

    /** Plays the first seed's run from the start. Its faults depend on the design, so a changed design is tested first. */
    async watch(): Promise<void> {
      const latest = grade && !isOutdated ? grade : await grading.test(challenge, design);
      const isStillOpen = lab.page.getState().designSource?.id === challenge.id;
      if (isStillOpen && latest?.fingerprint === fingerprintOf(challenge, designs.current()))
        await play(latest.runs[0]!, null);
    },
  };
}
