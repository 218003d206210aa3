export const presetTexts = {
  "no-sessions": {
    label: "No sessions",
    help: "All four guarantees are off, and replication is slow.",
  },
  "only-copy": {
    label: "Crash the only copy",
    help: "c1 writes at n1, n1 crashes, and c1 reads at n2.",
  },
};
