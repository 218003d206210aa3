import { useStore } from "zustand";
import { plural } from "../../../sim/text/plural.ts";
import {
  formatScore,
  moveTimeOf,
  openQuestions,
  optionsOf,
} from "../../../worker/messages/plan.ts";
import { useRun } from "../../components/lab-context.ts";
import { useWidth } from "../../components/use-measurement.ts";
import type { ChallengePlayer } from "../../store/challenge-player.ts";
import { timeTicks } from "../scenes/figures/time-ticks.ts";
import { NewTag } from "./NewTag.tsx";
import { OptionHelp } from "./OptionHelp.tsx";
import { axisOf, markRows, placeMarks, shareOf, type Axis } from "./schedule-layout.ts";
import styles from "./Schedule.module.css";
import { Track } from "./Track.tsx";

/** These sizes are in CSS pixels. A token is parked to the right of the axis when its move isn't made. */
const PARKING_WIDTH = 56;
const TICK_SPACING = 48;
const LINE_HEIGHT = 21;

const MAX_TICKS = 8;

/** Shows the unlocked rounds' events on one time axis, above the plan's timed moves, which the learner drags along it. */
export function Schedule({ player }: { readonly player: ChallengePlayer }) {
  const { challenge } = player;
  const { plan, round: current, unlocked } = useStore(player.state);
  const [box, width] = useWidth();
  const chosen = optionsOf(challenge, plan);
  const timed = openQuestions(challenge, unlocked).filter(([, { isTimed }]) => isTimed);
  const rounds = challenge.rounds.slice(0, unlocked);
  const isScored = unlocked === challenge.rounds.length;
  const parked = timed.flatMap(([, { options }]) => options).find((o) => moveTimeOf(o) === null);
  const noun = timed.every(([, { label }]) => label.startsWith("Crash ")) ? "crash" : "move";
  const axis = axisOf({ questions: timed.map(([, question]) => question), rounds });
  const commonTitle = unlocked === 1 ? "Events" : "Events in every round";
  const length = parked ? width - PARKING_WIDTH : width;
  const xOf = (time: number | null): number =>
    time === null ? width - PARKING_WIDTH / 2 : length * shareOf(axis, time);
  return (
    <div className={styles.schedule} role="group" aria-label="Schedule">
      <p className={styles.hint}>
        Drag {timed.length > 1 ? "each" : "the"} {noun} to a time.
      </p>
      <div ref={box} className={styles.axis} aria-hidden="true">
        {timeTicks(axis.from, axis.to, Math.min(MAX_TICKS, length / TICK_SPACING)).map(
          ({ at, text }) => (
            <span key={at} style={{ left: xOf(at) }}>
              <small>{text}</small>
            </span>
          ),
        )}
        {timed.map(([i]) => {
          const at = moveTimeOf(chosen[i]!);
          return at !== null && <span key={`move ${i}`} data-move style={{ left: xOf(at) }} />;
        })}
        {parked && <small style={{ left: xOf(null) }}>{parked.label}</small>}
        <Playhead axis={axis} length={length} />
      </div>
      {markRows(rounds).map(({ round, marks }) => {
        const title = round === null ? commonTitle : rounds[round]!.title;
        const placed = placeMarks(marks, axis, length, width);
        const lines = 1 + Math.max(...placed.map(({ line }) => line));
        return (
          <div key={title} className={styles.row} data-current={(round ?? current) === current}>
            <small>{round === null ? title : `Round ${round + 1}: ${title}`}</small>
            <ol aria-label={title} style={{ height: lines * LINE_HEIGHT }}>
              {placed.map(({ at, text, line, isFlipped }) => (
                <li
                  key={`${at} ${text}`}
                  title={`${at / 1e6} s`}
                  data-flipped={isFlipped}
                  style={{ left: xOf(at), top: line * LINE_HEIGHT }}
                >
                  {text}
                  <span className="hidden">
                    {" "}
                    at {plural(at / 1e6, "{n} second", "{n} seconds")}
                  </span>
                </li>
              ))}
            </ol>
          </div>
        );
      })}
      {timed.map(([i, question]) => (
        <div key={question.label} className={styles.move}>
          <p aria-hidden="true">
            <b>
              {question.label}: <strong>{chosen[i]!.label}</strong>
              {isScored &&
                chosen[i]!.cost !== 0 &&
                `\u00A0(+${formatScore(challenge.scoring, chosen[i]!.cost)})`}{" "}
              <NewTag question={question} round={current} />
            </b>
          </p>
          <Track
            question={question}
            chosen={plan[i]!}
            xOf={(option) => xOf(moveTimeOf(question.options[option]!))}
            width={width}
            onChoose={(option) => void player.choose(i, option)}
          />
          <OptionHelp options={question.options} chosen={plan[i]!} />
        </div>
      ))}
    </div>
  );
}

/** Marks the moment that the stage shows, if it's on the axis. */
function Playhead({ axis, length }: { readonly axis: Axis; readonly length: number }) {
  const share = useRun((run) => shareOf(axis, run.time));
  return share >= 0 && share <= 1 && <i style={{ left: length * share }} />;
}
