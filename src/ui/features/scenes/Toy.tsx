import { useEffect, useLayoutEffect, useMemo, useState } from "react";
import { useStore } from "zustand";
import type { Beat } from "../../../lessons/catalog/lesson-scenes.ts";
import { useLab, usePage } from "../../components/lab-context.ts";
import { progress } from "../../store/progress.ts";
import {
  goalsOf,
  openingTrial,
  recordTrial,
  toyKey,
  toyTrials,
  trialMeeting,
  trialOf,
  type Trial,
} from "../../store/toy-trials.ts";
import styles from "./Toy.module.css";
import { ToyOutcomes } from "./ToyOutcomes.tsx";
import { ToySlider, type Mark } from "./ToySlider.tsx";
import { useCaptionInPane } from "./use-caption-in-pane.ts";
import { useIsPointerDown } from "../../components/use-is-pointer-down.ts";
import { useIsChildTrack, useLessonPlayer } from "./use-lesson-player.ts";

export interface ToyProps {
  readonly beat: Beat;
  readonly part: "sliders" | "goals";
}

/** Shows a part of a toy: the sliders, which change the running system, or the outcomes that they can produce. */
export function Toy({ beat, part }: ToyProps) {
  const { sliders = [], outcomes } = beat;
  const child = useIsChildTrack();
  // A lecturer explains the result, and a slide has no room for the list.
  const isPresented = usePage((page) => page.presenter);
  // Otherwise, the sliders are in the pane, and they would scroll away from the learner's finger.
  const canScroll = useCaptionInPane();
  const player = useLessonPlayer();
  const { id, scene, toy, isToyBusy } = useStore(player.state);
  const ending = toy?.ending;
  const latest = useMemo(() => ending && trialOf(beat, ending), [beat, ending]);
  // Only a value that the learner stops on counts. Otherwise, one sweep of a slider would meet every goal.
  const isChanging = useIsPointerDown() || isToyBusy;
  useLayoutEffect(() => {
    if (part === "sliders" && id !== null && outcomes && latest && !isChanging)
      recordTrial(id, scene, latest);
  }, [part, id, scene, outcomes, latest, isChanging]);
  const trials = useStore(toyTrials).get(toyKey(id, scene)) ?? [];
  const opening = useOpeningTrial(beat);
  const isComplete =
    outcomes && opening && goalsOf(outcomes, opening).every((i) => trialMeeting(i, trials));
  useEffect(() => {
    if (part === "sliders" && id !== null && isComplete)
      progress.done({ lesson: id, what: "experiment", id: String(scene + 1) });
  }, [part, id, scene, isComplete]);
  const repeat = ({ values }: Trial): void => {
    for (const [i, { parameter }] of sliders.entries())
      void player.toy.setSlider(parameter, values[i]!);
  };
  // A mark is true only for the value that the other slider had at the time.
  const marksOn = (slider: number): Mark[] =>
    trials
      .filter(({ values }) => values.every((one, i) => i === slider || one === latest?.values[i]))
      .map(({ values, outcome }) => ({ value: values[slider]!, tone: outcomes?.[outcome]?.tone }));
  if (part === "sliders")
    return (
      <section className={styles.toy} aria-label="Experiment" aria-busy={isToyBusy}>
        <h3>{child ? "Play with it" : "Experiment"}</h3>
        {sliders.map((slider, i) => (
          <ToySlider key={slider.parameter} slider={slider} marks={marksOn(i)} />
        ))}
      </section>
    );
  if (!outcomes || isPresented) return null;
  if (!opening) return <div hidden data-loading-figure data-unmet="true" />;
  return (
    <ToyOutcomes
      outcomes={outcomes}
      trials={trials}
      opening={opening}
      current={latest ?? opening}
      canScroll={canScroll && Object.keys(toy?.values ?? {}).length > 0}
      onRepeat={repeat}
    />
  );
}

/** Each toy's opening trial, which its sliders and its goals share. */
const openings = new WeakMap<Beat, Promise<Trial>>();

/** Returns the trial that a toy opens with, once it's known. */
function useOpeningTrial(beat: Beat): Trial | undefined {
  const lab = useLab();
  const { lesson, scene } = useStore(useLessonPlayer().state);
  const figure = beat.shows === undefined ? (lesson?.scenes[scene]?.shows ?? null) : beat.shows;
  const [known, setKnown] = useState<{ beat: Beat; trial: Trial }>();
  useEffect(() => {
    if (!beat.outcomes) return undefined;
    // If the run can't be played out of sight, every outcome is a goal.
    const opening =
      openings.get(beat) ??
      openingTrial(lab, beat, figure).catch((): Trial => ({ values: [], outcome: -1 }));
    openings.set(beat, opening);
    let isCurrent = true;
    void opening.then((trial) => isCurrent && setKnown({ beat, trial }));
    return () => void (isCurrent = false);
  }, [lab, beat, figure]);
  return known?.beat === beat ? known.trial : undefined;
}
