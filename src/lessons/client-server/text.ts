/** Troubles and set-ups behind the lab's buttons. */
import { soon, type Preset } from "#sdk";

export const presets: readonly Preset[] = [
  {
    id: "pause",
    label: "Pause the server",
    help: "s1 stands still for ten seconds, then serves all that has arrived.",
    script: (world) => ["pause s1", soon(world, 10_000, "resume s1")],
  },
  {
    id: "overload",
    label: "Overload without a fault",
    help: "A new run at a load of 60%: after 25 s no call is answered in time.",
    opens: ["seed 214", "set load 60%"],
  },
];
