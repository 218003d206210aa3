/** What the presets’ buttons say. */
export const presetTexts = {
  leaves: {
    label: "Crash the server",
    key: "S",
    help: "From now on the peers have only each other.",
  },
  thirty: {
    label: "30-peer swarm",
    help: "A new run: 30 peers, a large file, and a server that is ten times as fast as a peer.",
  },
  alone: {
    label: "Server only",
    help: "A new run with the same 30 peers, but none of them uploads.",
  },
  riders: {
    label: "Free riders",
    help: "A new run with the same 30 peers, but every fourth never uploads.",
  },
};
