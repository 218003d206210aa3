/** What the presets’ buttons say, by their ids. */
export const presetTexts = {
  "crash-primary": {
    label: "Crash the primary",
    key: "K",
    help: "The primary crashes. Nobody can tell that from the next three.",
  },
  nap: {
    label: "Pause the primary",
    key: "N",
    help: "The primary stands still for four seconds, with a request of c1 on its desk. When it wakes it goes on where it was.",
  },
  "cut-off": {
    label: "Cut off the primary",
    key: "O",
    help: "The primary keeps c1 and the disk, and loses the other servers and c2.",
  },
  "one-cut": {
    label: "Cut one link",
    key: "U",
    help: "One link between the primary and one other server is cut. The third hears both.",
  },
  "each-alone": {
    label: "Isolate every server",
    key: "A",
    help: "The three servers no longer hear each other; c1 and c2 stay with one standby each. All reach the disk.",
  },
  "disk-away": {
    label: "Primary loses the disk",
    key: "D",
    help: "The primary loses the disk. The others hear it very well.",
  },
};
