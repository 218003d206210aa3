/** What the presets’ buttons say, by their ids. */
export const presetTexts = {
  "both-withdraw": {
    label: "Concurrent withdrawals",
    key: "W",
    help: "A new run: the balance is 80, and both clients withdraw 60 at once.",
  },
  rebuild: {
    label: "Rebuild the projection",
    key: "D",
    help: "The projection loses its disk, and replays all events.",
  },
  outage: {
    label: "10-second projection outage",
    key: "O",
    help: "A new run with steady traffic: the projection is down for 10 s, and works 1.5 times as fast as events come.",
  },
};
