/** What the presets’ buttons say, by their ids. */
export const presetTexts = {
  join: {
    label: "Add a node",
    key: "J",
    help: "The first node that stands by joins.",
  },
  leave: {
    label: "Remove the newest node",
    key: "L",
    help: "The node that joined last leaves.",
  },
  early: {
    label: "Read during a handoff",
    key: "A",
    help: "A node joins, and c2 looks up a key that is still on its way there.",
  },
  stale: {
    label: "Stale view",
    key: "S",
    help: "A node joins, c2 does not hear of it, and looks up a key that has moved.",
  },
  lost: {
    label: "Drop a handoff",
    key: "T",
    help: "A node joins, and for three seconds nothing gets through to it from a node that gives it keys.",
  },
  crash: {
    label: "Crash the new owner",
    key: "K",
    help: "A node joins, crashes while keys are on their way to it, and restarts.",
  },
};
