import { formatRejection } from "./rejection.ts";
import type { Simulation } from "./simulation.ts";
import type { PlaybackControls } from "./playback-controls.ts";
import type { Request } from "../../worker/messages/index.ts";
import type { NotificationActions } from "./slices/notifications.ts";

export type Branches = ReturnType<typeof createBranches>;

/** Switches between, names, and deletes the branches of a run. */
export function createBranches(
  simulation: Simulation,
  { toast }: Pick<NotificationActions, "toast">,
  { pause }: Pick<PlaybackControls, "pause">,
) {
  const attempt = async (request: Request): Promise<void> => {
    const rejection = await simulation.attempt(request);
    if (rejection) toast(formatRejection(rejection), "wrong");
  };

  return {
    async switchBranch(id: number): Promise<void> {
      pause();
      await simulation.request({ type: "branch", id });
    },

    /** Names a branch. Null or an empty string removes the name. */
    nameBranch(id: number, name: string | null): Promise<void> {
      return attempt({ type: "renameBranch", id, name });
    },

    dropBranch(id: number): Promise<void> {
      return attempt({ type: "drop-lane", id });
    },
  };
}
