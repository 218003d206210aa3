import type { Controls } from "./controls.ts";
import { asSentence } from "./refusal.ts";
import type { Simulation } from "./simulation.ts";
import type { Transport } from "./transport.ts";
import type { Request } from "../wire/sentences.ts";

export type Lanes = ReturnType<typeof createLanes>;

/** Undo, redo, and the futures of a run: each is a lane. */
export function createLanes(
  simulation: Simulation,
  { toast }: Pick<Controls, "toast">,
  { pause }: Pick<Transport, "pause">,
) {
  const attempt = async (request: Request, done?: string): Promise<void> => {
    const refusal = await simulation.attempt(request);
    if (refusal) toast(asSentence(refusal), "wrong");
    else if (done !== undefined) toast(done);
  };

  return {
    async undo(): Promise<void> {
      const { undo } = simulation.live.getState().undo;
      if (undo === null) return toast("Nothing to undo.");
      await attempt({ do: "undo" }, `Undone: ${undo}`);
    },

    async redo(): Promise<void> {
      const { redo } = simulation.live.getState().undo;
      if (redo === null) return toast("Nothing to redo.");
      await attempt({ do: "redo" }, `Redone: ${redo}`);
    },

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
