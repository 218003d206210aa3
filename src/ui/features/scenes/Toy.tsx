import { useStore } from "zustand";
import type { Slider } from "../../../lessons/catalog/lesson-scenes.ts";
import { sliderScale } from "../../../worker/messages/parameter-range.ts";
import { usePage, useRun } from "../../components/lab-context.ts";
import { unitText } from "../overlays/Metrics.tsx";
import { sliderText } from "./slider-text.ts";
import styles from "./Toy.module.css";
import { useIsChildTrack, useLessonPlayer } from "./use-lesson-player.ts";

/** The sliders of a toy, which change the running system. */
export function Toy({ sliders }: { readonly sliders: readonly Slider[] }) {
  const child = useIsChildTrack();
  const isBusy = useStore(useLessonPlayer().state, (state) => state.isToyBusy);
  return (
    <section className={styles.toy} aria-label="Experiment" aria-busy={isBusy}>
      <h3>{child ? "Play with it" : "Experiment"}</h3>
      {sliders.map((slider) => (
        <ToySlider key={slider.parameter} slider={slider} />
      ))}
    </section>
  );
}

function ToySlider({ slider }: { readonly slider: Slider }) {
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
  const { first, last, write, positionOf } = sliderScale(range);
  const value = toy?.values[id] ?? (runs === "bottom" ? bottom : top) ?? parameter.values[0]!.value;
  const shown = sliderText(value, isChild) + unitText(range.unit ?? "");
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
        value={positionOf(value)}
        onChange={(event) => void player.toy.setSlider(id, write(Number(event.target.value)))}
      />
    </label>
  );
}
