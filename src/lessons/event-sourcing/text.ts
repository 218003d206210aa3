/** The text of each preset's button, by ID. */
export const presetTexts = {
  "both-withdraw": {
    label: "Concurrent withdrawals",
    key: "W",
    help: "Starts a new run with a balance of 80, in which both clients withdraw 60 at the same time.",
  },
  rebuild: {
    label: "Rebuild the projection",
    key: "D",
    help: "Wipes the projection’s disk, so that it has to replay every event.",
  },
  outage: {
    label: "10-second projection outage",
    key: "O",
    help: "Starts a new run with steady traffic. The projection is down for 10 seconds and then applies 1.5 events per second.",
  },
};
