import { useEffect, useMemo, useRef, useState } from "react";
import { useStore } from "zustand";
import type { Slider } from "../../../lessons/catalog/lesson-scenes.ts";
import { sliderScale } from "../../../worker/messages/parameter-range.ts";
import { usePage, useRun } from "../../components/lab-context.ts";
import styles from "./Toy.module.css";
import { useIsChildTrack, useLessonPlayer } from "./use-lesson-player.ts";

/** The sliders of a toy, which change the running system. */
export function Toy({ sliders }: { readonly sliders: readonly Slider[] }) {
  const child = useIsChildTrack();
  return (
    <section className={styles.toy} aria-label="Experiment">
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
  const top = useRun((run) => run.settings.parameters[id]);
  const bottom = second?.run.live.getState().settings.parameters[id];
  const [draft, setDraft] = useState<string | null>(null);
  const input = useRef<HTMLInputElement>(null);
  const whole = parameter?.range;
  const range = useMemo(() => whole && { ...whole, ...limits }, [whole, limits]);
  useEffect(() => {
    const element = input.current;
    if (!element || !range) return;
    // Simulate only on release, because each new value replays the run. The native `change` event fires then.
    const commit = (): void => {
      void player.setSlider(id, sliderScale(range).write(Number(element.value)));
      setDraft(null);
    };
    element.addEventListener("change", commit);
    return () => element.removeEventListener("change", commit);
  }, [player, id, range]);
  if (!parameter || !range) return null;
  const { first, last, write, positionOf } = sliderScale(range);
  const value =
    draft ?? toy?.values[id] ?? (runs === "bottom" ? bottom : top) ?? parameter.values[0]!.value;
  const shown = [value.replace(/(?<=\d)(?=[a-z])/, " "), range.unit ?? ""].join(" ").trim();
  return (
    <label>
      <span>
        {label ?? parameter.label}: <strong>{shown}</strong>
      </span>
      <input
        ref={input}
        type="range"
        aria-label={label ?? parameter.label}
        aria-valuetext={shown}
        min={first}
        max={last}
        value={positionOf(value)}
        disabled={toy === null}
        onChange={(event) => setDraft(write(Number(event.target.value)))}
      />
    </label>
  );
}
