/** What the presets’ buttons say, by their ids. */
export const presetTexts = {
  equivocate: {
    label: "Equivocating primary",
    key: "Q",
    help: "A new run: two clients write at once, and r0 tells its backups different orders.",
  },
  oral: {
    label: "Unsigned messages",
    key: "O",
    help: "A new run without signatures, in which r0 makes requests up.",
  },
  stall: {
    label: "Stalling primary",
    key: "S",
    help: "A new run with busy clients: after one second, r0 holds each request back almost until the timeout.",
  },
};
