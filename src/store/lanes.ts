import { asSentence } from "./refusal.ts";
import type { Simulation } from "./simulation.ts";
import type { Transport } from "./transport.ts";
import type { Request } from "../wire/sentences.ts";
import type { NotificationActions } from "./slices/notifications.ts";

export type Lanes = ReturnType<typeof createLanes>;

/** Switches between, names, and deletes the branches of a run. */
export function createLanes(
  simulation: Simulation,
  { toast }: Pick<NotificationActions, "toast">,
  { pause }: Pick<Transport, "pause">,
) {
  const attempt = async (request: Request): Promise<void> => {
    const refusal = await simulation.attempt(request);
    if (refusal) toast(asSentence(refusal), "wrong");
  };

  return {
    async switchLane(id: number): Promise<void> {
      pause();
      await simulation.request({ do: "lane", id });
    },

    /** Gives a lane a name; null or an empty one takes it away. */
    nameLane(id: number, name: string | null): Promise<void> {
      return attempt({ do: "name-lane", id, name });
    },

    dropLane(id: number): Promise<void> {
      return attempt({ do: "drop-lane", id });
    },
  };
}
