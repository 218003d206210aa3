/** A fully connected cluster of members, for tests that need no lesson. */
import { lesson, SECOND } from "#sdk";
import { bareParameter, bareRule } from "../../../sim/testing/bare.ts";
import { everyoneHears, nothingForgotten } from "../invariants.ts";
import { spreading } from "../metrics.ts";
import { members, DEFAULT_CONFIG, LINK_CONDITIONS } from "../nodes.ts";
import { ANTI_ENTROPY, MEMBER, STABLE_STORAGE } from "../state.ts";
import { memberRenderer } from "../view.ts";

export const gossipCluster = (count: number, config = DEFAULT_CONFIG) =>
  lesson({
    id: "town",
    nodes: members(count, config),
    links: () => LINK_CONDITIONS,
    parameters: [
      bareParameter("mode", "push", "pull", "push-pull"),
      bareParameter("fan-out", "1", "2", "3", "4"),
      bareParameter("k", "never", "1", "2", "3", "4", "5"),
      bareParameter("losing", "feedback-counter", "feedback-coin", "blind-counter", "blind-coin"),
    ],
    rules: [bareRule(ANTI_ENTROPY), bareRule(STABLE_STORAGE)],
    monitors: [everyoneHears, nothingForgotten],
    metrics: [spreading],
    renderers: { [MEMBER]: memberRenderer },
    layout: {},
    legend: [],
    recovery: 60 * SECOND,
  });
