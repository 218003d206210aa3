import { SECOND, workloadTraffic, type LabGuide } from "#sdk";

export const lab: LabGuide = {
  about: {
    five: "Five cooks make your pizza behind a closed door. The boss only sees their notes and has to figure out if one of them is messing up.",
    student:
      "Five services handle each order and report [metrics](term:metric), logs, and [traces](term:distributed-trace) to a collector, ops. If one of them has a hidden bug, those reports are your evidence for finding it.",
  },
  mainSetting: { parameter: "culprit" },
  traffic: workloadTraffic,
  requests: { "*": ["order"] },
  window: 5 * SECOND,
  stuckAfter: 3 * SECOND,
  metrics: [
    { type: "latency" },
    { type: "count", events: ["alert-fired"], label: "new alerts", bad: true },
  ],
  explanations: [
    {
      down: "service",
      text: {
        five: "Every pizza needs all five cooks. When one is asleep, the cooks who were waiting complain too, so it’s hard to tell who started it.",
        student:
          "Every order needs all five services. When one stops responding, its caller times out and the error travels up to web, so healthy services report failures too.",
      },
    },
    {
      down: "collector",
      text: {
        five: "The cooks don’t need the boss to make pizza. But a sleeping boss can’t read their notes or ring the alarm.",
        student:
          "Services don’t wait for the collector, so orders don’t depend on it. While it’s down, though, nobody is watching the reports or raising alerts.",
      },
    },
    {
      fault: "network",
      text: {
        five: "A broken line between cooks spoils the pizza. A broken line to the boss only loses the notes.",
        student:
          "A cut between two services makes the caller time out. A cut between a service and ops only loses reports, which leaves gaps in the traces.",
      },
    },
    {
      settings: { fault: "hidden" },
      text: {
        five: "One cook was given a bad recipe. Pick that cook under “Culprit,” and they go back to the old one.",
        student:
          "One service shipped with a bug that makes some orders slow or fail. Naming it under “Culprit” rolls it back. The evidence is in the Dashboard, under “More tools.”",
      },
    },
    {
      text: {
        five: "Every cook has a good recipe today. They still send notes to the boss.",
        student:
          "No service has a bug in this run. Each one reports to the collector once per second, separately from its responses.",
      },
    },
  ],
  suggestions: [
    {
      done: "crash ops",
      text: {
        five: "Click the boss, ops, to start a nap. Do the cooks keep making pizza?",
        student: "Crash ops. Do the services keep handling orders without it?",
      },
    },
    {
      done: "crash db",
      text: {
        five: "Wake the boss and put db to sleep. How many cooks have trouble now?",
        student: "Restart ops and crash db. Which other services start returning errors?",
      },
    },
    {
      done: "set culprit web",
      text: {
        five: "Use “Heal all,” then pick web under “Culprit.” Was it that cook? If not, keep looking.",
        student:
          "Use “Heal all,” then name web as the culprit. If that’s wrong, study the Dashboard under “More tools.”",
      },
    },
  ],
};
