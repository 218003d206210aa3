/** The lesson's presets and its words for children. */
import type { Preset } from "#sdk";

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

export const childNames = {
  c1: "Mia",
  a1: "Fox",
  a2: "Duck",
  b1: "Bear",
  b2: "Owl",
  Acme: "Oak Street",
  Bolt: "Elm Street",
  job: "cake",
  jobs: "cakes",
  "do job": "bake cake",
  translate: "cakes",
  draw: "pictures",
  skill: "makes",
  bid: "price",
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
  "award only once": "Stick with one baker",
  "Award only once": "Stick with one baker",
};
