import type { Lab } from "../../store/lab.ts";
import { getLessonPlayer } from "../../store/lesson-player.ts";
import type { Route } from "../../store/routes.ts";

/**
 * Has the lesson player enter each lesson that the route names, and keeps the URL on the current step, so that a reload
 * returns to it. The player enters before React renders the route, so a preloaded lesson takes only one render.
 */
export function followLesson(lab: Lab): void {
  const player = getLessonPlayer(lab);
  let entered: Extract<Route, { type: "scenes" }> | null = null;
  const follow = (): void => {
    const { route } = lab.page.getState();
    if (entered) player.leave();
    entered = route.type === "scenes" ? route : null;
    if (entered) void player.enter(entered.lesson, entered.at);
  };
  const showStep = (): void => {
    if (lab.page.getState().route !== entered || !player.hasEntered) return;
    const { id, isOnTheWay } = player.state.getState();
    if (id !== entered.lesson || isOnTheWay) return;
    const hash = player.link("lecturer");
    if (hash !== lab.loader.address) lab.loader.replaceAddress(hash);
  };
  // Entering a lesson passes through its previous position, which a reload must not find in the URL.
  player.state.subscribe(() => queueMicrotask(showStep));
  lab.page.subscribe((page, before) => {
    if (page.route !== before.route) follow();
    else if (page.presenter !== before.presenter) showStep();
  });
  follow();
}
