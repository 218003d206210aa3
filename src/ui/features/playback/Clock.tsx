import { useEffect, useRef } from "react";
import { useLab } from "../../components/lab-context.ts";
import { seconds } from "../times.ts";
import styles from "./PlaybackBar.module.css";

/** The minimum time between clock updates during playback, in wall ms. Nobody could read faster updates. */
const UPDATE_INTERVAL = 90;

/** Shows the playhead time. It updates the DOM directly to avoid a React render on every frame. */
export function Clock({ decimals }: { readonly decimals: number }) {
  const lab = useLab();
  const element = useRef<HTMLTimeElement>(null);
  useEffect(() => {
    let written = 0;
    const follow = ({ time }: { readonly time: number }): void => {
      // On a slow device, the clock changes along with the panels, so that they share one layout of the page.
      if (lab.playbackControls.lagging) return;
      const now = performance.now();
      if (lab.playbackControls.playing && now - written < UPDATE_INTERVAL) return;
      written = now;
      write(time);
    };
    const write = (time: number): void => {
      const [number, unit] = seconds(time, decimals).split(" ");
      const [digits, sign] = element.current?.children ?? [];
      if (digits && digits.textContent !== number) digits.textContent = number ?? "";
      if (sign && sign.textContent === "") sign.textContent = ` ${unit}`;
    };
    write(lab.live.getState().time);
    const frames = lab.live.subscribe(follow);
    const panels = lab.page.subscribe(({ shown }) => {
      if (lab.playbackControls.lagging) write(shown.time);
    });
    // When playback stops, show the exact time instead of the last throttled value.
    const stops = lab.playback.store.subscribe(() => {
      if (!lab.playbackControls.playing) write(lab.live.getState().time);
    });
    return () => {
      frames();
      panels();
      stops();
    };
  }, [lab, decimals]);
  return (
    <time ref={element} className={styles.clock}>
      <span />
      <span className={styles.unit} />
    </time>
  );
}
