/** The lesson's presets and its words for children. */
import type { Preset } from "#sdk";
import { MENU } from "../../protocols/agents/menu.ts";

export const presets: readonly Preset[] = [
  {
    id: "duplicates",
    label: "Duplicate messages",
    key: "D",
    help: "Makes the network duplicate half of all messages.",
    script: () => ["duplication all 50%"],
  },
  {
    id: "sdk",
    label: "Mimic the A2A SDK",
    help: "Starts a run without the two rules that @a2a-js/sdk 1.3.0 lacks, and cancels the first task while its result is being saved.",
    opens: [
      "rule deduplicate off",
      "rule report-stored-state off",
      "latency all 100ms",
      "at 2.65s client c1 cancel",
    ],
  },
];

/** In the child's story, each line of the menu is a step in a recipe. */
const recipe = MENU.flatMap(({ emblem, spanish, right, wrong }): [string, string][] => [
  [spanish, emblem === "shortcake" ? "Add sugar" : "Stir it in"],
  [right, "Yum!"],
  [wrong, emblem === "shortcake" ? "That’s salt!" : "Oops!"],
]);

export const childNames = {
  bid: "price",
  ...Object.fromEntries(recipe),
  c1: "Mia",
  a1: "Fox",
  a2: "Duck",
  b1: "Bear",
  b2: "Owl",
  job: "cake",
  jobs: "cakes",
  menu: "cake",
  menus: "cakes",
  task: "cake",
  message: "order",
  "message ID": "order",
  ID: "order",
  "no bid": "no price",
  Saving: "Boxing",
  "Billed twice!": "Two cakes!",
  "Billed once": "One cake",
  "The fix: keep asking, and hire no one else": "Keep asking the same baker",
  "Who gets the job?": "Who bakes the cake?",
  hired: "picked",
  "A task’s life cycle": "How’s the cake?",
  terminal: "all done",
  "Each diner stands for 2% of the menus": "Who got a yummy cake?",
  "Each diner stands for about 10% of the menus": "Who got a yummy cake?",
  "Formal or casual?": "Chocolate or lemon?",
  "Casual!": "Chocolate!",
  "award, ID": "order",
  awards: "orders",
  "Lost: poll": "Lost: call",
  "pays twice": "pays double",
  translate: "cakes",
  draw: "pictures",
  submitted: "ordered",
  working: "baking",
  "input-required": "question!",
  completed: "ready",
  canceled: "crossed out",
  right: "yummy",
  wrong: "yucky",
  twice: "two cakes!",
  failed: "gave up",
  measured: "counted",
  computed: "expected",
  "No task has started yet.": "Nobody is baking yet.",
  "wrong results": "yucky cakes",
  "jobs done twice": "extra cakes",
  "award only once": "Stick with one baker",
  "Award only once": "Stick with one baker",
};
