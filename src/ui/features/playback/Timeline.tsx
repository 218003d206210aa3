import { useEffect, useMemo, useRef } from "react";
import { useLab, usePage, useRun, useRecording } from "../../components/lab-context.ts";
import { seconds, spoken } from "../times.ts";
import { InterventionMark } from "./InterventionMark.tsx";
import {
  density,
  groupInterventions,
  inactiveBranches,
  timelineSpan,
  type InactiveBranch,
} from "./span.ts";
import styles from "./Timeline.module.css";
import { useTimeSlider } from "./use-time-slider.ts";

const BINS = 150;

interface TimelineProps {
  readonly detailed: boolean;
  /** See `PlaybackBar`. */
  readonly length: number | undefined;
}

/**
 * The run's timeline, with the playhead and a mark for each user action. When `detailed` is set, it also shows a
 * histogram of events and the run's other branches.
 */
export function Timeline({ detailed, length }: TimelineProps) {
  const lab = useLab();
  const branches = useRun((run) => run.branches);
  const end = useRun((run) => run.end);
  const revision = useRun((run) => run.revision);
  const time = useRun((run) => run.time);
  const rows = usePage((page) => page.shown.rows);
  const span = useRecording()?.duration || length || timelineSpan(time, branches, end);
  const bars = useMemo(
    () => (revision < 0 || !detailed ? [] : density(rows.all, span, BINS)),
    [rows, revision, span, detailed],
  );
  const head = useRef<HTMLDivElement>(null);
  const played = useRef<HTMLDivElement>(null);
  const slider = useTimeSlider({
    from: 0,
    timeAt: (place) => place * span,
    seek: lab.playbackControls.seek,
  });
  useEffect(() => {
    // Position the playhead with CSS transforms only, because it moves 60 times per second and must not trigger layout.
    let placed = -1;
    const minMove = 0.25 / innerWidth;
    const moveHead = (run: { readonly time: number }): void => {
      const now = Math.min(1, run.time / span);
      // Skip moves that are too small to see, because each one still costs a repaint.
      if (lab.playbackControls.playing && Math.abs(now - placed) < minMove) return;
      placed = now;
      if (head.current) head.current.style.transform = `translateX(${now * 100}%)`;
      if (played.current) played.current.style.transform = `scaleX(${now})`;
    };
    moveHead(lab.live.getState());
    // On a slow device, the playhead moves only when the panels update.
    return lab.live.subscribe((run) => {
      if (!lab.playbackControls.lagging) moveHead(run);
    });
  }, [lab, span, time]);

  const interventions = branches.find((branch) => branch.current)?.interventions ?? [];
  const left = (at: number): string => `${Math.min(100, (at / span) * 100)}%`;
  return (
    <div className={styles.line} data-detailed={detailed}>
      <div
        role="slider"
        data-part="timeline"
        tabIndex={0}
        aria-label="Time"
        aria-valuemin={0}
        aria-valuemax={Math.round(span / 1_000)}
        aria-valuenow={Math.round(time / 1_000)}
        aria-valuetext={spoken(time)}
        className={styles.slider}
        {...slider}
      >
        <svg viewBox={`0 0 ${BINS} 20`} preserveAspectRatio="none" aria-hidden="true">
          <Bars bars={bars} />
        </svg>
        <div className={styles.track}>
          <div className={styles.played} ref={played} />
          <div className={styles.future} style={{ left: 0, width: left(end) }} />
        </div>
        <div className={styles.head} ref={head} />
      </div>
      {groupInterventions(length ? [] : interventions, span).map((group) => (
        <InterventionMark key={group.at} group={group} left={left(group.at)} isButton={detailed} />
      ))}
      <ul className={styles.branches} aria-label="Other branches">
        {(detailed ? inactiveBranches(branches) : []).map((branch) => (
          <Branch key={branch.id} branch={branch} span={span} />
        ))}
      </ul>
    </div>
  );
}

/**
 * Draws an inactive branch of the run as a labeled, dashed line. The line starts where that branch splits from the
 * current one.
 */
function Branch({ branch, span }: { readonly branch: InactiveBranch; readonly span: number }) {
  const lab = useLab();
  const from = (branch.from / span) * 100;
  const end = Math.min(100, (branch.end / span) * 100);
  const words = end < 66 ? "after" : from > 34 ? "before" : "over";
  return (
    <li>
      <button
        type="button"
        data-words={words}
        style={words === "before" ? { right: `${100 - end}%` } : { left: `${from}%` }}
        title={`Switch to branch (${seconds(branch.from)} to ${seconds(branch.end)})`}
        onClick={() => void lab.branches.switchBranch(branch.id)}
        onContextMenu={(event) => {
          event.preventDefault();
          lab.overlays.setOverlay("branches");
        }}
      >
        <span className={styles.dashes} style={{ width: `max(24px, ${end - from}cqw)` }} />
        <span>{branch.label}</span>
      </button>
    </li>
  );
}

function Bars({ bars }: { readonly bars: readonly number[] }) {
  const path = bars
    .map((fraction, at) =>
      fraction > 0 ? `M${at + 0.5} 20v-${(2 + fraction * 17).toFixed(1)}` : "",
    )
    .join("");
  return <path d={path} className={styles.bars} />;
}
