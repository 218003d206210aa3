/** The troubles behind the lab’s buttons. */
import { later, type Preset } from "#sdk";

export const presets: readonly Preset[] = [
  {
    id: "slow-recs",
    label: "Slow recommendations",
    key: "S",
    help: "For 20 s, recs begins each request at 1% of its speed.",
    script: (world) => ["set recs slow", `at ${later(world, 20)} set recs fast`],
  },
  {
    id: "sale",
    label: "10% overload",
    key: "R",
    help: "The shop lets in 11 orders a second. pay can serve 10.",
    script: () => ["set threads unlimited", "set orders 11"],
  },
  {
    id: "bus-down",
    label: "Crash the bus",
    key: "K",
    help: "A new run in which all calls go through a bus. It is down from 2 s to 6 s.",
    opens: ["set wiring bus", "set timeout 1s", "at 2s crash bus", "at 6s restart bus"],
  },
];
