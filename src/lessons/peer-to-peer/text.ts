/** The text of the presets' buttons. */
export const presetTexts = {
  leaves: {
    label: "Crash the server",
    key: "S",
    help: "The peers have to finish with the chunks that they already have.",
  },
  thirty: {
    label: "30-peer swarm",
    help: "Starts a run with 30 peers, a large file, and a server that’s ten times as fast as a peer.",
  },
  alone: {
    label: "Server only",
    help: "Starts a run with the same 30 peers, but only the server uploads.",
  },
  riders: {
    label: "Free riders",
    help: "Starts a run with the same 30 peers, but one in four never uploads.",
  },
};
