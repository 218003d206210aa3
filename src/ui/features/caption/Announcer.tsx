import { useEffect, useRef, useState } from "react";
import { create } from "zustand";
import { remember, remembered } from "../../store/preferences.ts";
import { usePhase } from "../../components/lab-context.ts";

/**
 * How often a screen reader can announce captions during playback: every 2, 5, or 15 real seconds, or only while
 * paused.
 */
const RATES = ["2", "5", "15", "paused"];
const useRate = create(() => remembered("announce", RATES, "2"));

/**
 * Announces the latest caption to screen readers: immediately while paused, and at the user's chosen rate during
 * playback.
 */
export function Announcer({ text }: { readonly text: string }) {
  const rate = useRate();
  const playing = usePhase() === "playing";
  const [announcement, setAnnouncement] = useState("");
  const last = useRef(0);
  useEffect(() => {
    if (playing && rate === "paused") return;
    const wait = playing ? last.current + 1_000 * Number(rate) - performance.now() : 0;
    const timer = setTimeout(() => {
      last.current = performance.now();
      setAnnouncement(text);
    }, wait);
    return () => clearTimeout(timer);
  }, [text, playing, rate]);
  return (
    <div aria-live="polite" className="hidden">
      {announcement}
    </div>
  );
}

export function AnnouncementRate() {
  const rate = useRate();
  const choose = (next: string): void => {
    remember("announce", next);
    useRate.setState(next, true);
  };
  return (
    <label>
      Screen readers read the caption{" "}
      <select value={rate} onChange={({ target }) => choose(target.value)}>
        {RATES.map((option) => (
          <option key={option} value={option}>
            {option === "paused" ? "only while paused" : `every ${option} seconds`}
          </option>
        ))}
      </select>
    </label>
  );
}
