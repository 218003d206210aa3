import { usePage } from "../../components/lab-context.ts";
import { ROUNDING, type ForecastEvent } from "./attempt-events.ts";
import { describeMove } from "./describe-move.ts";
import styles from "./Timeline.module.css";
import { ForecastMark, GoalMark, MoveMark } from "./TimelineMarks.tsx";
import { useAttemptEvents } from "./use-attempt-events.ts";
import { useLessonPlayer } from "./use-lesson-player.ts";

/** Only the latest moves are listed, so that the list stays short. */
const MAX_MOVES = 10;

const SPOKEN: Readonly<Record<string, string>> = {
  happened: " (happened)",
  prevented: " (didn’t happen then)",
  goal: " (goal)",
};

const inSeconds = (time: number): string => `${Number((time / 1e6).toFixed(2))}\u00A0s`;

/** Returns when a row's event really happened, or else when it's expected, in simulated µs. */
const timeOf = (row: { at: number; movedTo?: number | null }): number => row.movedTo ?? row.at;

/** Says what happened to an event that missed its time but wasn't prevented. */
function noteOn({ at, state, movedTo }: ForecastEvent): string | null {
  if (movedTo === null) return state === "overdue" ? "Hasn’t happened" : null;
  return `${movedTo > at ? "Delayed until" : "Moved up to"} ${inSeconds(movedTo)}`;
}

/**
 * Lists what will happen in an exercise, with the learner's moves in between. An event that a move prevents is crossed
 * out, one that it reschedules moves to its new time, and the event that wins is added. A click on a row goes to that moment.
 */
export function ExerciseForecast() {
  const player = useLessonPlayer();
  const attempt = useAttemptEvents();
  const rows = usePage((page) => page.shown.rows);
  const manifest = usePage((page) => page.manifest);
  if (!attempt || !manifest) return null;
  const { lesson, exercise, forecast, moves, solvedAt } = attempt;
  const isSolved = solvedAt !== null;
  const { win = "You reached the goal." } = exercise;
  if (forecast.length === 0) return null;
  // A long list of crossed-out events makes a win look like a failure, so only the outcome that it changed stays.
  const outcome = forecast.findLast(({ state }) => state === "prevented" || state === "moved");
  const listed = forecast.filter(
    (event) => !isSolved || ["happened", "moved"].includes(event.state) || event === outcome,
  );
  // Moves come first, so that a move precedes an event that it releases at the same instant.
  const items = [
    ...moves.slice(-MAX_MOVES).flatMap((move) => {
      const text = describeMove(move, { lesson, exercise, manifest, rows: rows.all });
      const mark = <MoveMark type={move.type} />;
      return text === null ? [] : { at: move.at, text, state: "move" as const, mark, note: null };
    }),
    ...listed.map((event) => ({
      ...event,
      note: noteOn(event),
      mark: <ForecastMark state={event.state} number={event.number} />,
    })),
    ...(isSolved
      ? [{ at: solvedAt, text: win, state: "goal", mark: <GoalMark />, note: null }]
      : []),
  ].toSorted((a, b) => timeOf(a) - timeOf(b));
  const title = isSolved
    ? "What happened"
    : moves.length > 0
      ? "Your attempt"
      : "If you do nothing";
  // The forecast comes from a run without the learner's moves, so the rest of it may no longer be true.
  const isInDoubt = moves.length > 0 && items.some(({ state }) => state === "upcoming");
  return (
    <div className={styles.forecast} data-in-doubt={isInDoubt}>
      <h3>{title}</h3>
      <ol aria-label={title}>
        {items.map((item, i) => (
          <li key={i} data-state={item.state}>
            <button
              type="button"
              title="Go to this moment"
              onClick={() => void player.exercise!.seek(timeOf(item) + ROUNDING)}
            >
              <span className={styles.when}>{inSeconds(item.at)}</span>
              {item.mark}
              <span className={styles.what}>
                {item.text}
                {item.note && <b> {item.note}</b>}
                {item.state in SPOKEN && <span className="hidden">{SPOKEN[item.state]}</span>}
              </span>
            </button>
          </li>
        ))}
      </ol>
      {isInDoubt && <p>Your move may change the numbered events.</p>}
      {listed.some(({ state }) => state === "prevented") && (
        <p>Crossed-out events didn’t happen, or not at that time.</p>
      )}
    </div>
  );
}
