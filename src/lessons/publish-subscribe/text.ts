/** The display names and presets of this lesson. */
import type { Preset } from "#sdk";
import { bookOf } from "../../protocols/publish-subscribe/text.ts";

/** The child's name for each consumer, up to the largest group. */
const HELPERS =
  "Fox Duck Frog Cat Deer Goat Mole Pig Bunny Mouse Hen Lamb Seal Otter Crab Wolf".split(" ");

export const names = {
  shop: "Shop",
  broker: "Broker",
  screen: "Screen",
  s1: "Stock",
  ...Object.fromEntries(HELPERS.map((_, i) => [`c${i + 1}`, `Mailer ${i + 1}`])),
};

export const childNames = {
  shop: "Toy shop",
  broker: "Owl",
  screen: "Parrot",
  s1: "Bear",
  ...Object.fromEntries(HELPERS.map((name, i) => [`c${i + 1}`, name])),
  ...Object.fromEntries(Array.from({ length: 16 }, (_, p) => [`P${p}`, bookOf(p)])),
  owner: "helper",
  partition: "wall",
  partitions: "books",
  Rebalancing: "Pass out",
  Eager: "All the books",
  Cooperative: "Just a few",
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
];
