import { Check, X } from "lucide-react";
import { useEffect, useRef, type ReactNode } from "react";
import { useStore } from "zustand";
import type { Question, SceneLesson, ScenePart } from "../../../lessons/catalog/lesson-scenes.ts";
import { isCustomLesson } from "../../store/lesson-loader.ts";
import { linkToReference } from "../../store/routes.ts";
import { LazyFinalChallenge } from "../final-challenge/LazyFinalChallenge.tsx";
import { LazyPictureLegend } from "../picture-legend/LazyPictureLegend.tsx";
import { Figures } from "./figures/Figures.tsx";
import { NodePeek } from "./NodePeek.tsx";
import styles from "./Scenes.module.css";
import { StarBurst } from "./Stars.tsx";
import { Text } from "./Text.tsx";
import { useCaptionInPane } from "./use-caption-in-pane.ts";
import { useFit } from "./use-fit.ts";
import { useLessonPlayer } from "./use-lesson-player.ts";
import { usePaneScroll } from "./use-pane-scroll.ts";
import { hasTurn } from "../../store/scene-positions.ts";
import { BeatCard } from "./BeatCard.tsx";
import { EarlierText } from "./EarlierText.tsx";
import { OpeningCard } from "./OpeningCard.tsx";
import { LazyTurn } from "./LazyTurn.tsx";
import { LazySceneLegend } from "./LazySceneLegend.tsx";
import { LazyToy } from "./LazyToy.tsx";
import { withoutPraise } from "./without-praise.ts";
import { usePage } from "../../components/lab-context.ts";
import { useTap } from "../../components/use-tap.ts";
import { lazy } from "../../components/lazy.tsx";
import { LazyBoundary } from "../../components/LazyBoundary.tsx";

const EndOfLesson = lazy(() =>
  import("./EndOfLesson.tsx").then((file) => ({ default: file.EndOfLesson })),
);

interface ScenePaneProps {
  /** Whether this is presenter mode, which shows only questions, figures, tables, and formulas. */
  readonly brief: boolean;
  /** Notes about the canvas, which go above the text of a beat or an exercise. */
  readonly notes: ReactNode;
}

/**
 * The pane beside the canvas. It shows the explanation at the learner's level, a question, or an exercise. The lesson's
 * earlier text is above that, in the same scrolling column.
 */
export function ScenePane({ brief, notes }: ScenePaneProps) {
  const player = useLessonPlayer();
  const { id, lesson, scene, part, challenge, ...state } = useStore(player.state);
  const inTurn = (state.exercise ?? state.role ?? challenge) !== null;
  const level = usePage((page) => page.level);
  const presenter = usePage((page) => page.presenter);
  const pane = useRef<HTMLElement>(null);
  const current = usePaneScroll(pane, [lesson && id, scene, part, level, inTurn].join());
  useFit(pane, brief && lesson !== null);
  if (!lesson) return <aside className={styles.pane} />;
  const here = lesson.scenes[scene]?.parts[part];
  const isLoading = state.isOnTheWay && !inTurn;
  const beat = !inTurn && here?.type === "beat" ? here : null;
  return (
    <aside
      ref={pane}
      // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- The pane scrolls, so the keyboard must reach it.
      tabIndex={0}
      className={styles.pane}
      aria-label="Explanation"
      data-brief={brief && beat !== null}
      data-reading={beat !== null && !beat.sliders}
      data-summary={scene >= 0 && !here && !challenge && !presenter}
    >
      {here && !inTurn && !isLoading && !presenter && (
        <EarlierText lesson={lesson} scene={scene} part={part} level={level} />
      )}
      <div ref={current} className={styles.current}>
        {challenge ? (
          <>
            <LazyFinalChallenge player={challenge} part="card" />
            {!brief && <LazyPictureLegend />}
          </>
        ) : isLoading ? (
          <p>Loading…</p>
        ) : scene < 0 ? (
          <OpeningCard key={id} opening={lesson.opening} />
        ) : !here ? (
          brief ? (
            <>
              <h2>Key takeaways</h2>
              <Text html={lesson.remember} />
            </>
          ) : (
            <LazyBoundary fallback={<p>Loading…</p>}>
              <EndOfLesson lesson={lesson} />
            </LazyBoundary>
          )
        ) : brief && beat ? (
          <>
            <Text html={beat.texts.student ?? ""} />
            <Figures />
            {beat.sliders && <LazyToy beat={beat} part="sliders" />}
          </>
        ) : (
          <CurrentPart lesson={lesson} here={here} brief={brief} notes={notes} />
        )}
      </div>
    </aside>
  );
}

interface CurrentPartProps extends ScenePaneProps {
  readonly lesson: SceneLesson;
  readonly here: ScenePart;
}

function CurrentPart({ lesson, here, brief, notes }: CurrentPartProps) {
  const player = useLessonPlayer();
  const { id, scene, ...state } = useStore(player.state);
  const inTurn = (state.exercise ?? state.role) !== null;
  const level = usePage((page) => page.level);
  const hasCaption = useCaptionInPane();
  const isEmbedded = usePage((page) => page.embed !== null);
  return (
    <>
      {(inTurn || here.type === "beat") && notes}
      {inTurn ? null : here.type === "question" ? (
        <QuestionCard question={here} />
      ) : (
        <BeatCard lesson={lesson} beat={here} />
      )}
      {!inTurn && <LazySceneLegend />}
      {!inTurn && <Figures />}
      {!inTurn && here.type === "beat" && here.sliders && (
        <>
          {!hasCaption && <LazyToy beat={here} part="sliders" />}
          <LazyToy beat={here} part="goals" />
        </>
      )}
      {inTurn && <LazyTurn key={scene} part="card" fallback={<p>Loading…</p>} />}
      {inTurn && <LazySceneLegend />}
      {state.exercise && <NodePeek acts={false} />}
      {inTurn && <Figures />}
      {!inTurn && !brief && hasTurn(lesson, scene) && player.atEndOfScene && (
        <LazyTurn part="card" />
      )}
      {!brief && <LazyPictureLegend />}
      {level === "expert" && !brief && !isEmbedded && id !== null && !isCustomLesson(id) && (
        <p className={styles.reference}>
          <a href={linkToReference(id)}>Deep dive</a>
        </p>
      )}
    </>
  );
}

function QuestionCard({ question }: { readonly question: Question }) {
  const player = useLessonPlayer();
  const tap = useTap();
  const hasCaption = useCaptionInPane();
  const answer = useStore(player.state, (state) => state.answer);
  const chosen = answer && question.answers[answer.option];
  const settled = chosen?.right === true;
  const reply = useRef<HTMLDivElement>(null);
  useEffect(() => {
    if (chosen) reply.current?.scrollIntoView({ block: "nearest" });
  }, [chosen]);
  return (
    <>
      {hasCaption && <p className={styles.recap}>{player.caption}</p>}
      <p className={styles.where}>Question</p>
      {question.text !== "" && <Text html={question.text} />}
      <h2>{question.ask}</h2>
      <ol className={styles.answers}>
        {question.answers.map(({ text, right }, i) => {
          const marked = answer?.option === i;
          const mine = marked && !answer.shown;
          return (
            <li key={text}>
              <button
                type="button"
                aria-pressed={mine}
                disabled={settled && !marked}
                data-right={mine ? right : undefined}
                data-shown={(marked && !mine) || undefined}
                onClick={tap(() => player.choose(i))}
              >
                <kbd aria-hidden="true">{i + 1}</kbd>
                {text}
              </button>
            </li>
          );
        })}
      </ol>
      <div ref={reply} role="status" className={styles.reply}>
        {chosen && !answer.shown && (
          <p className={styles.verdict} data-correct={chosen.right}>
            {chosen.right ? <Check aria-hidden="true" /> : <X aria-hidden="true" />}
            {chosen.right ? "Correct" : "Wrong answer. Try another."}
            {answer.starred && <StarBurst />}
          </p>
        )}
        {chosen && answer.shown && <p className={styles.revealed}>Answer: {chosen.text}</p>}
        {chosen && <Text html={chosen.right ? withoutPraise(chosen.reply) : chosen.reply} />}
      </div>
    </>
  );
}
