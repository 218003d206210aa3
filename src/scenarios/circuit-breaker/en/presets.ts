/** What the presets’ buttons say, by their ids. */
export const presetTexts = {
  slow: {
    label: "Slow down for 5 seconds",
    key: "S",
    help: "The server works at a quarter of its speed for five seconds, then at full speed again.",
  },
  nap: {
    label: "Pause for 6 seconds",
    key: "N",
    help: "The server stands still for six seconds; what comes meanwhile waits at its door.",
  },
  reboot: {
    label: "Crash and restart",
    key: "K",
    help: "The server crashes and is back after a second and a half. Its queue is gone, and all connections are reset.",
  },
  rush: {
    label: "Traffic spike for 5 seconds",
    key: "R",
    help: "For five seconds the users ask for one and a half times what the server can do, then for as much as before.",
  },
  lossy: {
    label: "20% message loss",
    key: "L",
    help: "The users ask for 30% of what the server can do, and a fifth of all messages is lost. Once more, and all is as usual.",
  },
  defences: {
    label: "Toggle all defenses",
    key: "D",
    help: "Switches breaker, jitter and retry budget off all together; on again if all are off.",
  },
};
