/** What the protocol promises, judged by what the boards have shown and not by what they remember. */
import { defineChecks, disksSurvive, violated, type NodeId } from "#sdk";
import { invariantInfo, verdicts, type logEvents } from "./text.ts";

const { defineInvariant } = defineChecks<typeof logEvents>();

/** It remembers the last bulletin that each board has shown. */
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
