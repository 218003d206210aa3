/** What the presets’ buttons say, by their ids. */
export const presetTexts = {
  "slow-server": {
    label: "Slow down s1",
    key: "S",
    help: "s1 works at a quarter of its speed, or at full speed again.",
  },
  kill: {
    label: "Crash the busiest server",
    key: "K",
    help: "The server with most requests crashes, and restarts after six seconds.",
  },
  nap: {
    label: "Pause the busiest server",
    key: "N",
    help: "The server with most requests is paused for three seconds: longer than a health check waits.",
  },
  blip: {
    label: "Cut off s1 briefly",
    key: "Q",
    help: "Balancer and s1 do not hear each other for 0.4 seconds: too short for a health check, and long enough to lose a request.",
  },
  rush: {
    label: "Traffic spike",
    key: "R",
    help: "Twenty requests at once.",
  },
};
