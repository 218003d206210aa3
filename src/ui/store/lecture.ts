/** What a lecturer prepares, alike for a lesson's scenes and for a run in the laboratory: captions, and the link to it all. */
import { MAX_CAPTIONS } from "./presentation.ts";
import type { Queries } from "./queries.ts";
import { readingOf, type ReadingDependencies } from "./lesson-player.ts";
import type { NotificationActions } from "./slices/notifications.ts";
import type { Captions } from "./slices/presenter.ts";

/** The parts of the lab that a lecture uses. */
interface LectureDependencies extends ReadingDependencies {
  readonly notifications: NotificationActions;
  readonly queries: Pick<Queries, "link">;
}

const inScenes = (lab: LectureDependencies): boolean => lab.page.getState().place.type === "scenes";

/**
 * The hash of what is on the screen. A link for the class leaves out how it is presented.
 *
 * @throws Error with a sentence
 */
export async function linkToScreen(
  lab: LectureDependencies,
  audience: "lecturer" | "class",
): Promise<string> {
  const reading = readingOf(lab);
  // What was done by hand in a turn is a run of its own.
  const manual = audience === "class" && reading.state.getState().turn !== null;
  return inScenes(lab) && !manual ? reading.link(audience) : lab.queries.link(audience);
}

/** The lecturer's own caption at the present beat or moment; null at a lesson's end. An empty text takes it away. */
export function ownCaption(
  lab: LectureDependencies,
): { readonly text: string; set(text: string): void } | null {
  const reading = readingOf(lab);
  const at = inScenes(lab) ? reading.beat : String(lab.live.getState().time);
  if (at === null) return null;
  const { captions } = (inScenes(lab) ? reading.state : lab.page).getState();
  const { [at]: text = "", ...others } = captions;
  return {
    text,
    set(next) {
      if (Object.keys(others).length >= MAX_CAPTIONS)
        return lab.notifications.toast(
          `A link can hold at most ${MAX_CAPTIONS} captions. Remove one first.`,
          "wrong",
        );
      const changed: Captions = next.trim() === "" ? others : { ...others, [at]: next.trim() };
      if (inScenes(lab)) reading.state.setState({ captions: changed });
      else lab.page.setState({ captions: changed });
    },
  };
}
