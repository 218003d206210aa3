/**
 * Gossip: members who tell each other an update as neighbours tell a rumour. Everybody may be told by everybody; whom one tells, chance
 * decides. Up to a thousand members, so that log₂n + ln n is something to see.
 */
import { SECOND } from "../../kernel/time.ts";
import { groups, told } from "../../protocols/epidemic/figure.ts";
import { everyoneHears, nothingForgotten } from "../../protocols/epidemic/invariants.ts";
import { spreading } from "../../protocols/epidemic/meters.ts";
import { members, WAYS } from "../../protocols/epidemic/nodes.ts";
import { MEMBER } from "../../protocols/epidemic/state.ts";
import { epidemicLegend, memberPresenter } from "../../protocols/epidemic/view.ts";
import { lesson, USUAL_FAULTS } from "../../protocols/lesson.ts";
import convictions from "./convictions.json" with { type: "json" };
import { lab } from "./lab.ts";
import { placesOf } from "./places.ts";
import { troubles } from "./troubles.ts";
import { rules } from "./en/rules.ts";
import { knobs } from "./en/knobs.ts";

/** What so many members make different. A thousand calls in a round want more time to be looked at. */
const variantFor = (count: number) => ({
  nodes: members(count),
  layout: placesOf(count),
  pace: count < 1_000 ? 0.5 : 0.25,
});

export const scenario = lesson({
  id: "gossip",
  ...variantFor(100),
  variant: ({ members: count }) => variantFor(Number(count)),
  links: () => WAYS,
  knobs,
  rules,
  monitors: [everyoneHears, nothingForgotten],
  meters: [spreading, groups, told],
  faults: { ...USUAL_FAULTS, loss: 0.5, duplication: 0.3, drift: 0, down: 5 },
  presenters: { [MEMBER]: memberPresenter },
  legend: epidemicLegend,
  presets: troubles,
  recovery: 40 * SECOND,
  convictions,
  lab,
});
