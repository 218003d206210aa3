import type { Audience } from "../../../../protocols/epidemic/crowd.ts";

export const NEWS = { city: "Oslo", written: 0 };

/** Returns the fans of a sketch. Once one of them has crashed, it's too late for the rest to hear. */
export const imagined = (
  ids: readonly string[],
  informed: readonly string[],
  crashed: string | null,
): Audience => ({
  fans: ids.map((id) => ({
    id,
    news: informed.includes(id) ? NEWS : null,
    state: id === crashed ? "down" : informed.includes(id) ? "infective" : "susceptible",
  })),
  newest: NEWS.written,
  isOver: crashed !== null,
});
