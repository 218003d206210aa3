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
  calls: "jobs",
  errors: "ruined",
  slow: "late",
  "Too slow": "It’s late!",
  "mean ms": "usual time",
  "Self time, in ms": "Time spent working",
  "Bad orders": "Late pizzas",
  Budget: "Okay",
  "Burn rate": "Trouble",
  alerting: "Ring the alarm!",
  "Metrics for the last 10 s": "The boss’s scorecard",
  "Spans in the latest traces": "The boss’s notes, sorted by tag",
  "No trace of one so far.": "The boss has no notes like that.",
};
