/** This lesson's display names and presets, and the setting for the number of brokers. */
import type { Parameter, Preset } from "#sdk";
import { bookOf } from "../../protocols/publish-subscribe/text.ts";

/** The child's name for each consumer, up to the largest group. */
const HELPERS =
  "Fox Duck Frog Cat Deer Goat Mole Pig Bunny Mouse Hen Lamb Seal Otter Crab Wolf".split(" ");

export const names = {
  shop: "Shop",
  broker: "Broker",
  screen: "Screen",
  s1: "Stock",
  b1: "Broker 1",
  b2: "Broker 2",
  b3: "Broker 3",
  controller: "Controller",
  ...Object.fromEntries(HELPERS.map((_, i) => [`c${i + 1}`, `Mailer ${i + 1}`])),
};

export const childNames = {
  idle: "waiting",
  shop: "Toy shop",
  broker: "Owl",
  screen: "Parrot",
  s1: "Bear",
  b1: "Owl",
  b2: "Mole",
  b3: "Hen",
  controller: "Wolf",
  ...Object.fromEntries(HELPERS.map((name, i) => [`c${i + 1}`, name])),
  ...Object.fromEntries(Array.from({ length: 16 }, (_, p) => [`P${p}`, bookOf(p)])),
  "Which mailer serves whom?": "Who sends each card?",
  "events behind": "orders waiting",
  owner: "helper",
  mailer: "helper",
  coupon: "card",
  coupons: "cards",
  Commit: "Bookmark",
  crashed: "asleep",
  stalled: "stopped",
  confirmed: "got it!",
  partition: "wall",
  partitions: "books",
  Rebalancing: "Pass out",
  Eager: "All the books",
  Cooperative: "Just a few",
  Acks: "Wait for",
  "refusing events": "no new orders",
  "All in-sync replicas": "All the copies",
  "Only the leader": "Just one book",
};

export const brokersParameter: Parameter = {
  id: "brokers",
  label: "Brokers",
  help: "Three brokers replicate a single partition for one consumer, so the settings for partitions and groups don’t apply.",
  values: [
    { value: "single", label: "One" },
    { value: "replicated", label: "Three" },
  ],
  atStart: true,
};

export const presets: readonly Preset[] = [
  {
    id: "one-of-ten",
    label: "Crash 1 of 10 consumers",
    help: "c10 crashes at 9 s. Watch how many partitions stall.",
    opens: [
      "set consumers 10",
      "set partitions 10",
      "set others none",
      "set setup 5s",
      "at 9s crash c10",
    ],
  },
  {
    id: "long-pause",
    label: "Long pause",
    help: "c1 pauses in the middle of an event, for longer than the session timeout.",
    opens: [
      "set workload off",
      "at 2s client shop publish Ann",
      "at 2.35s pause c1",
      "at 3s client shop publish Ann",
      "at 9s resume c1",
    ],
  },
  {
    id: "falling-behind",
    label: "Consumer lag",
    help: "One consumer can’t keep up. Try a larger batch.",
    opens: ["set consumers 1", "set partitions 1"],
  },
  {
    id: "replicated",
    label: "Replicated brokers",
    help: "Three brokers store the partition, and the leader crashes at 5 s.",
    opens: ["set brokers replicated", "at 5s crash b1"],
  },
];
