import { Star } from "lucide-react";
import { useStore } from "zustand";
import { finalChallengeLoader } from "../../../lessons/catalog/final-challenges.ts";
import { Button } from "../../components/Button.tsx";
import { useLab, usePage } from "../../components/lab-context.ts";
import { isCustomLesson } from "../../store/lesson-loader.ts";
import { linkToLab } from "../../store/routes.ts";
import { Medal, MEDALS, useBestMedal } from "../final-challenge/Medal.tsx";
import { Album } from "../wins/Album.tsx";
import { describeScore, tallyStars } from "./score-text.ts";
import styles from "./Scorecard.module.css";
import starStyles from "./Stars.module.css";
import { useStars } from "./Stars.tsx";
import { useIsChildTrack, useLessonPlayer } from "./use-lesson-player.ts";

/** Covers the canvas at the end of a lesson. It sums up the stars, and leads to the exercises, the final challenge, and the lab. */
export function Scorecard() {
  const lab = useLab();
  const isEmbedded = usePage((page) => page.embed !== null);
  const stars = useStars();
  const player = useLessonPlayer();
  const scenes = useStore(player.state, (state) => state.lesson?.scenes);
  const id = useStore(player.state, (state) => state.id ?? "");
  const hasChallenge = !useIsChildTrack() && Boolean(finalChallengeLoader(id));
  const best = useBestMedal(id);
  if (stars.length === 0) return null;
  const medal = hasChallenge && best > 0 ? MEDALS[best]!.toLowerCase() : null;
  const earned = stars.filter((star) => star.earned).length;
  const { headline, note } = describeScore(
    stars.map((star) => ({ ...star, isOptional: scenes?.[star.scene]?.isOptional === true })),
    medal,
  );
  const openLab = async (): Promise<void> => {
    // The learner has just learned to read the lesson's picture, so the lab starts with it.
    lab.page.setState({ prefersPicture: true });
    // The last scene's run may be broken already, so start a new one. A custom lesson has no lab of its own.
    const { lesson } = lab.page.getState();
    const hasLab = lesson !== null && !isCustomLesson(lesson);
    await lab.loader.open(hasLab ? { address: linkToLab(lesson), shows: true } : { lab: true });
    // The lab's Lesson link returns to this summary.
    if (hasLab && lab.loader.address === linkToLab(lesson))
      lab.page.setState({ left: { type: "scenes", lesson, at: "end" } });
  };
  return (
    <section className={styles.veil} aria-label="Your stars">
      <div className={styles.card}>
        <p aria-hidden="true" className={styles.row}>
          {stars.map((_, i) => (
            <Star
              key={i}
              className={starStyles.star}
              data-earned={i < earned}
              style={{ animationDelay: `${i * 70}ms` }}
            />
          ))}
        </p>
        <p className={styles.total}>
          {medal && <Medal rank={best} />}
          {headline}
        </p>
        {note && <p>{note}</p>}
        <dl>
          {tallyStars(stars).map(({ label, count, hasStars }) => (
            <div key={label} data-earned={hasStars}>
              <dt>{label}</dt>
              <dd>{count}</dd>
            </div>
          ))}
        </dl>
        <p className={styles.actions}>
          {hasChallenge && <ChallengeOffer best={best} />}
          {!isEmbedded && <Button onClick={() => void openLab()}>Break it yourself</Button>}
        </p>
        <Album />
      </div>
    </section>
  );
}

function ChallengeOffer({ best }: { readonly best: number }) {
  const player = useLessonPlayer();
  return (
    <button type="button" className={styles.challenge} onClick={() => void player.startChallenge()}>
      <Medal rank={best || 3} />
      <span>
        <b>{best === 0 ? "Take" : "Replay"} the final challenge</b>{" "}
        {best === 0 ? "Make a plan, test it, and go for gold." : `Your best medal: ${MEDALS[best]}`}
      </span>
    </button>
  );
}
