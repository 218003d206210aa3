/** Troubles and set-ups behind the lab's buttons. */
import { soon, type Preset } from "#sdk";

export const presets: readonly Preset[] = [
  {
    id: "pause",
    label: "Slow, not dead",
    help: "n2 stands still for five seconds.",
    script: (world) => ["pause n2", soon(world, 5_000, "resume n2")],
  },
  {
    id: "uneven",
    label: "High-jitter link",
    help: "A new run with phi accrual: between n1 and n3 a message takes 0.1 to 2 s.",
    opens: ["set detector phi-3", "latency n1-n3 100ms..2s"],
  },
  {
    id: "lossy",
    label: "Lossy network",
    help: "A new run: ten healthy nodes, and one heartbeat in ten is lost.",
    opens: ["set nodes 10", "loss all 10%"],
  },
];
