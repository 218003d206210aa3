/** A fully connected cluster of up to 1,000 nodes that spread an update by gossip. */
import { fixedPicture, lesson, SECOND, DEFAULT_FAULTS, numberOf } from "#sdk";
import { illustrations } from "../../protocols/epidemic/crowd.ts";
import { groups, infections } from "../../protocols/epidemic/figure.ts";
import { everyoneHears, nothingForgotten } from "../../protocols/epidemic/invariants.ts";
import { spreading } from "../../protocols/epidemic/metrics.ts";
import { members, LINK_CONDITIONS } from "../../protocols/epidemic/nodes.ts";
import { MEMBER } from "../../protocols/epidemic/state.ts";
import { epidemicLegend, memberRenderer } from "../../protocols/epidemic/view.ts";
import counterexamples from "./counterexamples.json" with { type: "json" };
import { lab } from "./lab.ts";
import { positionsFor } from "./positions.ts";
import { faultPresets } from "./presets.ts";
import { AVATARS, childWords, FANS, parameters, rules } from "./text.ts";

const namesFrom = (names: readonly string[]) =>
  Object.fromEntries(names.map((name, i) => [`n${i + 1}`, name]));

/** Returns names for a crowd. Everyone after the story's cast gets a number, as in “Fan 21.” */
const crowdNames = (count: number, noun: string) =>
  namesFrom(Array.from({ length: count }, (_, i) => FANS[i] ?? `${noun} ${i + 1}`));

/** The largest crowd in which every fan gets a display name. */
const MAX_NAMED = 120;

/** Pictures and arrows are only for a small cluster. Among dots, they would add clutter and work in every frame. */
const SMALL_CLUSTER = {
  emblems: namesFrom(AVATARS),
  board: { figure: "told", side: "below" },
} as const;

/** Returns the fields that depend on the number of nodes. The largest cluster plays more slowly. */
const variantFor = (count: number) => ({
  nodes: members(count),
  ...positionsFor(count),
  pace: count < 1_000 ? 0.5 : 0.25,
  board: { figure: "groups-over-time", side: "below" } as const,
  ...(count <= MAX_NAMED && {
    names: crowdNames(count, "Fan"),
    childNames: { ...crowdNames(count, "Kid"), ...childWords },
  }),
  ...(count <= FANS.length && SMALL_CLUSTER),
});

const showtime = fixedPicture("showtime", {
  name: "gossip/showtime",
  title: "How many rounds until everyone knows?",
});

const alone = fixedPicture("alone", { name: "gossip/alone", title: "What if only Ava sends?" });
const tree = fixedPicture("tree", { name: "gossip/tree", title: "What if fans formed a tree?" });

export const scenario = lesson({
  id: "gossip",
  ...variantFor(100),
  variant: ({ members: count }) => variantFor(numberOf(count)),
  links: () => LINK_CONDITIONS,
  parameters,
  rules,
  monitors: [everyoneHears, nothingForgotten],
  violations: {
    "everyone-hears": ["Some nodes missed the update", "Someone missed the news!"],
    "nothing-forgotten": ["Every copy of an update was lost", "Everyone forgot the news!"],
  },
  metrics: [spreading, groups, infections, showtime, alone, tree, ...illustrations],
  faults: { ...DEFAULT_FAULTS, loss: 0.5, duplication: 0.3, drift: 0, down: 5 },
  renderers: { [MEMBER]: memberRenderer },
  legend: epidemicLegend,
  presets: faultPresets,
  recovery: 40 * SECOND,
  counterexamples,
  childFaces: {
    girl: ["Ava", "Cleo", "Erin", "Gail", "Jo", "Lucy", "Pia", "Quinn", "Rae", "Tess", "Val"],
    boy: ["Ben", "Dev", "Finn", "Hal", "Ken", "Max", "Sam", "Uri", "Wes"],
  },
  lab,
});
