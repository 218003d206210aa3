import type { Lab } from "../../store/lab.ts";
import { getLessonPlayer } from "../../store/lesson-player.ts";
import type { Route } from "../../store/routes.ts";

/**
 * Has the lesson player enter each lesson that the route names, and keeps the URL on the current step, so that a reload
 * returns to it. The player enters before React renders the new route, so a preloaded lesson takes only one render.
 *
 * @returns A function that leaves the lesson and stops following.
 */
export function followLesson(lab: Lab): () => void {
  const player = getLessonPlayer(lab);
  let entered: Extract<Route, { type: "scenes" }> | null = null;
  const enter = (): void => {
    const { route } = lab.page.getState();
    if (route.type !== "scenes") return;
    if (entered) player.leave();
    entered = route;
    void player.enter(route.lesson, route.at);
  };
  const showStep = (): void => {
    if (lab.page.getState().route !== entered) return;
    if (player.state.getState().id !== entered.lesson) return;
    const hash = player.link("lecturer");
    if (hash !== lab.loader.address) lab.loader.replaceAddress(hash);
  };
  const subscriptions = [
    player.state.subscribe(showStep),
    lab.page.subscribe((page, before) => {
      if (page.route !== before.route) enter();
      else if (page.presenter !== before.presenter) showStep();
    }),
  ];
  enter();
  return () => {
    for (const unsubscribe of subscriptions) unsubscribe();
    player.leave();
  };
}
