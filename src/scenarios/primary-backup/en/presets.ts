/** What the presets’ buttons say, by their ids. */
export const presetTexts = {
  "crash-primary": {
    label: "Crash the primary",
    key: "K",
    help: "The present primary crashes.",
  },
  "crash-after-answer": {
    label: "Crash after acknowledging",
    key: "A",
    help: "c1 writes. The primary crashes when an asynchronous answer is there and the update has not left yet.",
  },
  "backup-down": {
    label: "Crash a backup",
    key: "D",
    help: "One of the backups crashes. Who waits for all of them waits now.",
  },
  "lagging-backup": {
    label: "Lagging backup",
    key: "L",
    help: "The primary's updates reach one of its backups no more. Both are up.",
  },
  "isolate-primary": {
    label: "Isolate the primary",
    key: "I",
    help: "The primary keeps c1 and loses everybody else. It is alive and does not know.",
  },
};
