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
}

const MONDAY = { day: "Mon", dish: "soup" };
const FACTS: Eviction = {
  reads: [MONDAY, { day: "Tue", dish: "spaghetti" }, { day: "Wed", dish: "pizza" }, MONDAY],
  next: { day: "Thu", dish: "stew" },
};

export const eviction = figureMetric("eviction", (): Illustration<Eviction> => ({
  type: "illustration",
  name: "caching/eviction",
  title: "What if the cache holds only three menus?",
  facts: FACTS,
}));
