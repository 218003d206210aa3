/** The lab's presets. */
import { soon, type Preset } from "#sdk";

export const presets: readonly Preset[] = [
  {
    id: "pause",
    label: "Slow, not dead",
    help: "Pauses n2 for five seconds.",
    script: (world) => ["pause n2", soon(world, 5_000, "resume n2")],
  },
  {
    id: "uneven",
    label: "High-jitter link",
    help: "Starts a new run with phi accrual, in which messages between n1 and n3 take 0.1 to 2 s.",
    opens: ["set detector phi-3", "latency n1-n3 100ms..2s"],
  },
  {
    id: "lossy",
    label: "Lossy network",
    help: "Starts a new run with ten healthy nodes and 10% message loss.",
    opens: ["set nodes 10", "loss all 10%"],
  },
];
