/**
 * Manages a lecturer's custom captions and builds links to the presentation. It works both in lessons and in the lab.
 */
import { MAX_CAPTIONS } from "./presentation.ts";
import type { Queries } from "./queries.ts";
import { getLessonPlayer } from "./lesson-player.ts";
import type { LessonPlayerDependencies } from "./lesson-session.ts";
import type { NotificationActions } from "./slices/notifications.ts";
import type { Captions } from "./slices/presenter.ts";

/** The parts of the `Lab` object that the lecturer's captions and links depend on. */
interface LectureDependencies extends LessonPlayerDependencies {
  readonly notifications: NotificationActions;
  readonly queries: Pick<Queries, "link" | "gradeRound">;
}

const inScenes = (lab: LectureDependencies): boolean => lab.page.getState().route.type === "scenes";

/**
 * Returns the URL hash of what is on the screen. A link for the class has the captions, but no other settings.
 *
 * @throws Error with a message for the user.
 */
export async function linkToScreen(
  lab: LectureDependencies,
  audience: "lecturer" | "class",
): Promise<string> {
  const player = getLessonPlayer(lab);
  // During an exercise, link to the run, because a link to the scene would omit the user's interventions.
  const manual = audience === "class" && player.state.getState().exercise !== null;
  return inScenes(lab) && !manual ? player.link(audience) : lab.queries.link(audience);
}

/** Returns the lecturer's captions for the lesson or the run on the screen. */
export function captionsOnScreen(lab: LectureDependencies): Captions {
  return (inScenes(lab) ? getLessonPlayer(lab).state : lab.page).getState().captions;
}

/**
 * Returns the lecturer's caption for the current lesson step or simulated time, along with a function to change it.
 * Setting an empty text removes the caption. Returns null at the end of a lesson.
 */
export function ownCaption(
  lab: LectureDependencies,
): { readonly text: string; set(text: string): void } | null {
  const player = getLessonPlayer(lab);
  const at = inScenes(lab) ? player.beat : String(lab.live.getState().time);
  if (at === null) return null;
  const { [at]: text = "", ...others } = captionsOnScreen(lab);
  return {
    text,
    set(next) {
      if (Object.keys(others).length >= MAX_CAPTIONS)
        return lab.notifications.toast(
          `A link can hold at most ${MAX_CAPTIONS} captions. Remove one first.`,
          "wrong",
        );
      const changed: Captions = next.trim() === "" ? others : { ...others, [at]: next.trim() };
      if (inScenes(lab)) player.state.setState({ captions: changed });
      else lab.page.setState({ captions: changed });
      const { lecture } = lab.page.getState();
      if (lecture)
        void import("./lectures/tour.ts").then((tour) => tour.keepCaptions(lecture, changed));
    },
  };
}
