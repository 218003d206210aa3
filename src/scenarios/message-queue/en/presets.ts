/** What the presets’ buttons say, by their ids. */
export const presetTexts = {
  "crash-worker": {
    label: "Crash a worker",
    key: "K",
    help: "A worker crashes with a job in its hands, and comes back some seconds later.",
  },
  "lose-ack": {
    label: "Lost acknowledgment",
    key: "L",
    help: "A worker does its job, and its acknowledgement does not reach the broker.",
  },
  "long-pause": {
    label: "Pause a worker",
    key: "W",
    help: "A worker stands still for five seconds, longer than the visibility timeout as the lesson opens, and goes on where it was.",
  },
  poison: {
    label: "Poison message",
    key: "O",
    help: "Producer p1 hands over a job that nobody can do.",
  },
  rush: {
    label: "Traffic spike",
    key: "R",
    help: "Producers think ten times as fast, which is more than three workers can do; once more, and it is calm again.",
  },
};
