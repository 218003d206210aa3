/** Collects the facts for a comic strip about the acceptor that crashes between the two proposers. */
import { defineChecks, type Illustration } from "#sdk";
import type { Batch } from "./factory.ts";
import type { logEvents } from "./text.ts";

/** The acceptor that is in both majorities. */
const WITNESS = "a2";

/** Each optional fact appears when it happens. */
export interface Memory {
  /** The last value that the acceptor accepted before its crash. */
  readonly accepted?: { readonly value: string; readonly written: boolean };
  readonly hasCrashed?: boolean;
  /** The value in its first promise after the crash, or null if it reported none. */
  readonly report?: string | null;
  readonly batch: Batch;
}

export const memory = defineChecks<typeof logEvents>().defineMetric<Memory>({
  id: "memory",
  start: () => ({ batch: { label: null, jam: null } }),
  on: {
    crash: (facts, { node }) => (node === WITNESS ? { ...facts, hasCrashed: true } : facts),
    log: {
      accepted: (facts, { value, written }, { node }) =>
        node === WITNESS && !facts.hasCrashed ? { ...facts, accepted: { value, written } } : facts,
      promised: (facts, { accepted }, { node }) =>
        node === WITNESS && facts.hasCrashed
          ? { report: accepted?.value ?? null, ...facts }
          : facts,
      "round-completed": (facts, { value }, { node }) => ({
        ...facts,
        batch: { ...facts.batch, [node === "p1" ? "label" : "jam"]: value },
      }),
    },
  },
  read: () => [],
  figure: (facts): Illustration<Memory> => ({
    type: "illustration",
    name: "paxos/memory",
    title: "What does a2 remember?",
    facts,
  }),
});
