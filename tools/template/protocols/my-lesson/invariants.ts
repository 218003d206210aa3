/**
 * The protocol's invariant. It checks which weather bulletins the display boards have shown, using their log events
 * instead of their state.
 */
import { defineChecks, disksSurvive, violated, type NodeId } from "#sdk";
import { invariantInfo, verdicts, type logEvents } from "./text.ts";

const { defineInvariant } = defineChecks<typeof logEvents>();

/**
 * Monotonic reads: a display board never shows an older weather bulletin after a newer one. The invariant's state maps
 * each board to the number of the last bulletin that it showed.
 */
export const neverBackwards = defineInvariant<Readonly<Record<NodeId, number>>>({
  ...invariantInfo.neverBackwards,
  assumes: [disksSurvive],
  start: () => ({}),
  on: {
    log: {
      shown(last, { number }, { node, id }) {
        const before = last[node] ?? 0;
        if (number >= before) return { ...last, [node]: number };
        return violated({
          ...verdicts.wentBack(node, before, number),
          nodes: [node],
          events: [id],
        });
      },
    },
  },
});
