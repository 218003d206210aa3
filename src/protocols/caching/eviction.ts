/** A what-if about eviction. The simulated cache has only one key, so it never fills up. */
import { figureMetric, type Illustration } from "#sdk";

interface Menu {
  readonly day: string;
  readonly dish: string;
}

export interface Eviction {
  /** The reads that filled the cache, oldest first. */
  readonly reads: readonly Menu[];
  readonly next: Menu;
  /** Whether the cache has made room for the next menu. */
  readonly isDone: boolean;
}

const MONDAY = { day: "Mon", dish: "soup" };
const FACTS = {
  reads: [MONDAY, { day: "Tue", dish: "spaghetti" }, { day: "Wed", dish: "pizza" }, MONDAY],
  next: { day: "Thu", dish: "tacos" },
};

const evictionMetric = (id: string, isDone: boolean) =>
  figureMetric(id, (): Illustration<Eviction> => ({
    type: "illustration",
    name: "caching/eviction",
    title: "What if the cache holds only three menus?",
    facts: { ...FACTS, isDone },
  }));

export const fullBoard = evictionMetric("full-board", false);
export const eviction = evictionMetric("eviction", true);

export const evictGame = figureMetric("evict-game", (): Illustration<null> => ({
  type: "illustration",
  name: "caching/evict-game",
  title: "Room for only three menus",
  facts: null,
}));
