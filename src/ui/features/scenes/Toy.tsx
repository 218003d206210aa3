import { useLayoutEffect, useMemo } from "react";
import { useStore } from "zustand";
import type { Beat, Slider, ToyOutcome } from "../../../lessons/catalog/lesson-scenes.ts";
import { sliderScale } from "../../../worker/messages/parameter-range.ts";
import { usePage, useRun } from "../../components/lab-context.ts";
import { recordTrial, toyKey, toyTrials, trialOf, type Trial } from "../../store/toy-trials.ts";
import { unitText } from "../overlays/Metrics.tsx";
import { sliderText } from "./slider-text.ts";
import styles from "./Toy.module.css";
import { ToyOutcomes } from "./ToyOutcomes.tsx";
import { useCaptionInPane } from "./use-caption-in-pane.ts";
import { useIsPointerDown } from "./use-is-pointer-down.ts";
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
    if (part === "sliders" && id !== null && latest && !isChanging)
      recordTrial(id, scene, beat, latest);
  }, [part, id, scene, beat, latest, isChanging]);
  const trials = useStore(toyTrials).get(toyKey(id, scene)) ?? [];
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
  return (
    outcomes &&
    !isPresented && (
      <ToyOutcomes
        outcomes={outcomes}
        trials={trials}
        current={latest?.outcome ?? -1}
        isUntouched={Object.keys(toy?.values ?? {}).length === 0}
        canScroll={canScroll}
        onRepeat={repeat}
      />
    )
  );
}

/** A value that the learner has tried, with the tone of its outcome. */
interface Mark {
  readonly value: string;
  readonly tone: ToyOutcome["tone"] | undefined;
}

function ToySlider({
  slider,
  marks,
}: {
  readonly slider: Slider;
  readonly marks: readonly Mark[];
}) {
  const { parameter: id, runs, limits, label } = slider;
  const player = useLessonPlayer();
  const { toy, second } = useStore(player.state);
  const parameter = usePage((page) =>
    page.manifest?.parameters.find((candidate) => candidate.id === id),
  );
  const isChild = useIsChildTrack();
  const top = useRun((run) => run.settings.parameters[id]);
  const bottom = second?.run.live.getState().settings.parameters[id];
  const range = parameter?.range && { ...parameter.range, ...limits };
  if (!parameter || !range) return null;
  const { first, last, step, write, positionOf } = sliderScale(range);
  const value = toy?.values[id] ?? (runs === "bottom" ? bottom : top) ?? parameter.values[0]!.value;
  const shown = sliderText(value + unitText(range.unit ?? ""), isChild);
  return (
    <label>
      <span>
        {label ?? parameter.label}: <strong>{shown}</strong>
      </span>
      <input
        type="range"
        aria-label={label ?? parameter.label}
        aria-valuetext={shown}
        min={first}
        max={last}
        data-step={step}
        value={positionOf(value)}
        onChange={(event) => void player.toy.setSlider(id, write(Number(event.target.value)))}
      />
      <span className={styles.marks} aria-hidden="true">
        {marks.map((mark) => (
          <i
            key={mark.value}
            data-tone={mark.tone}
            style={{ left: `${(100 * (positionOf(mark.value) - first)) / (last - first)}%` }}
          />
        ))}
      </span>
    </label>
  );
}
