/** The lazy components of “Your turn.” They load together, when a scene first offers an exercise or a role-play. */
import { lazy } from "../../components/lazy.tsx";

const load = () => import("./TurnCard.tsx");

export const TurnCard = lazy(() => load().then((file) => ({ default: file.TurnCard })));
export const ExerciseTimeline = lazy(() =>
  load().then((file) => ({ default: file.ExerciseTimeline })),
);
export const RolePlayControls = lazy(() =>
  load().then((file) => ({ default: file.RolePlayControls })),
);
