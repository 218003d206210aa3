/** The lesson's presets, which make the evidence misleading, and its words for children. */
import type { Preset } from "#sdk";

export const presets: readonly Preset[] = [
  {
    id: "lose-reports",
    label: "Drop the database’s reports",
    help: "The database keeps working, but its spans are lost, so its time looks like Cart’s self time.",
    script: () => ["cut db-ops"],
  },
  {
    id: "wrong-clock",
    label: "Set Bank’s clock back",
    help: "In the waterfall, Bank then appears to respond before it’s called.",
    script: () => ["clock bank -300ms"],
  },
];

/** The story’s tags replace the trace IDs that its beats show. A key with a space also matches inside a longer text. */
const CHILD_TAGS = Object.fromEntries(
  Object.entries({
    d4ac: "star",
    da85: "frog",
    dd4e: "moon",
    b799: "sun",
    "7b45": "cloud",
    "2c88": "rain",
    "2ca4": "leaf",
    "0c2d": "fish",
    "6d28": "boat",
    "0a68": "kite",
  }).flatMap(([id, tag]): [string, string][] => [
    [id, tag],
    [`#${id}`, tag],
    [` #${id}`, ` ${tag}`],
    [`trace #${id}`, `${tag} tag`],
  ]),
);

export const childNames = {
  c1: "Mia",
  c2: "Ben",
  web: "Wally",
  cart: "Carla",
  db: "Dot",
  pay: "Pete",
  bank: "Bea",
  ops: "Boss",
  Culprit: "Bad recipe",
  Unknown: "Not sure",
  culprit: "found it!",
  innocent: "not me!",
  order: "pizza",
  "Order placed": "Yum!",
  "Order failed": "No pizza!",
  trace: "tag",
  bad: "late",
  "A good order and a bad one": "A quick pizza and a late one",
  ...CHILD_TAGS,
  "emblem globe-with-meridians": "memo",
  "emblem shopping-cart": "tomato",
  "emblem file-cabinet": "bread",
  "emblem credit-card": "fire",
  "emblem bank": "package",
  "self time": "working",
  call: "help!",
  "call #d4ac": "star tag",
  "No alert": "All quiet",
  "Alert!": "Alarm!",
  calls: "jobs",
  errors: "ruined",
  slow: "late",
  "Too slow": "It’s late!",
  "mean ms": "usual time",
  alerting: "Ring the alarm!",
  "Metrics for the last 10 s": "The boss’s scorecard",
  "Spans in the latest traces": "The boss’s notes, sorted by tag",
  "the trace of a bad order": "notes about a late pizza",
  "A good order": "A quick pizza",
  "A failed order": "A ruined pizza",
  "On call at 3 a.m.": "The boss’s scorecard",
  "How long does each call travel?": "How long is each path?",
  "rolled back": "old recipe",
};
