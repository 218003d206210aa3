import { useId, useRef, type PointerEvent } from "react";
import { moveTimeOf, type PlanQuestion } from "../../../worker/messages/plan.ts";
import { Emblem } from "./Emblem.tsx";
import { placeTimes } from "./schedule-layout.ts";
import styles from "./Track.module.css";

/** How far the pointer must move before a press becomes a drag, in CSS pixels. */
const DRAG_THRESHOLD = 4;

export interface ControlProps {
  readonly question: PlanQuestion;
  /** The index of the chosen option. */
  readonly chosen: number;
  readonly onChoose: (option: number) => void;
}

interface Props extends ControlProps {
  /** Returns the distance from the track's left edge to the option with this index, in CSS pixels. */
  readonly xOf: (option: number) => number;
  /** The track's length, in CSS pixels. */
  readonly width: number;
}

/** Shows a question as a token that snaps to its options. It's built from radio buttons, so keys work too. */
export function Track({ question, chosen, xOf, width, onChoose }: Props) {
  const { label, options, icon, isTimed } = question;
  const isParking = (index: number) => isTimed && moveTimeOf(options[index]!) === null;
  const group = useId();
  const pressedAt = useRef<number | null>(null);
  const stops = options
    .map((option, index) => ({ option, index, x: xOf(index) }))
    .toSorted((a, b) => a.x - b.x);
  // Each stop takes the clicks that are closer to it than to its neighbors.
  const borders = [0, ...stops.slice(1).map(({ x }, i) => (x + stops[i]!.x) / 2), width];
  const times = isTimed ? placeTimes(stops, width) : null;
  const timeAt = (stop: number, index: number) =>
    isParking(index) || index === chosen ? undefined : times?.[stop];
  const drag = (event: PointerEvent<HTMLElement>): void => {
    const track = event.currentTarget;
    if (pressedAt.current === null || event.buttons !== 1) return;
    if (!track.hasPointerCapture(event.pointerId)) {
      if (Math.abs(event.clientX - pressedAt.current) < DRAG_THRESHOLD) return;
      track.setPointerCapture(event.pointerId);
    }
    const x = event.clientX - track.getBoundingClientRect().left;
    const stop = Math.max(
      0,
      stops.findLastIndex((_, i) => borders[i]! <= x),
    );
    const { index } = stops[stop]!;
    // The arrow keys continue from the focused stop.
    track.querySelectorAll("input")[stop]!.focus({ preventScroll: true });
    if (index !== chosen) onChoose(index);
  };
  const release = (): void => void (pressedAt.current = null);
  return (
    <fieldset
      className={styles.track}
      aria-label={label}
      onPointerDown={(event) => void (pressedAt.current = event.clientX)}
      onPointerMove={drag}
      onPointerUp={release}
      onPointerCancel={release}
    >
      {stops.map(({ option, index, x }, i) => (
        <label
          key={index}
          title={option.label}
          style={{ left: borders[i], width: borders[i + 1]! - borders[i]! }}
        >
          <input
            type="radio"
            name={group}
            aria-label={option.label}
            checked={index === chosen}
            onChange={() => onChoose(index)}
          />
          <span
            data-parking={isParking(index)}
            style={{ left: (timeAt(i, index) ?? x) - borders[i]! }}
          >
            {timeAt(i, index) !== undefined && option.label}
          </span>
          {!isTimed && <b>{option.label}</b>}
        </label>
      ))}
      <span className={styles.token} data-parked={isParking(chosen)} style={{ left: xOf(chosen) }}>
        <Emblem name={icon} />
      </span>
    </fieldset>
  );
}
