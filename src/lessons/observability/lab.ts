import { SECOND, workloadTraffic, type LabGuide } from "#sdk";

const serviceDown = {
  five: "Every pizza needs all five cooks. When one is asleep, the cooks who are waiting complain too, so it’s hard to tell who started it.",
  student:
    "Every order needs all five services. When one stops responding, its caller times out and the error travels up to Web, so healthy services report failures too.",
  expert:
    "A dead service exports nothing, so look for the missing span below the deepest error. If Web itself is down, the SLI has no data, and no new alert fires.",
};

export const lab: LabGuide = {
  about: {
    five: "Five cooks work on every pizza. The boss sees only their notes, and has to figure out if one of them has a bad recipe.",
    student:
      "Five services handle each order and report [metrics](term:metric), logs, and [traces](term:distributed-trace) to a collector. If one of them has a hidden bug, those reports are your evidence.",
    expert:
      "Five instrumented services export counters, logs, and sampled spans once per second. The collector assembles [traces](term:distributed-trace) and alerts on the [burn rate](term:burn-rate) of a 99% SLO.",
  },
  picture: "free-play",
  mainSetting: { parameter: "culprit" },
  traffic: workloadTraffic,
  requests: { "*": ["order"] },
  window: 5 * SECOND,
  stuckAfter: 3 * SECOND,
  metrics: [{ type: "latency" }],
  explanations: [
    { down: "service", text: serviceDown },
    { down: "database", text: serviceDown },
    {
      down: "collector",
      text: {
        five: "The cooks don’t need the boss to make pizza. But a sleeping boss can’t read their notes or ring the alarm.",
        student:
          "Services don’t wait for the collector, so orders don’t depend on it. While it’s down, though, nobody is watching the reports or raising alerts.",
        expert:
          "Telemetry is exported out of band and never retried, so a collector outage loses data but adds no latency. The monitoring system needs its own monitor.",
      },
    },
    {
      fault: "network",
      text: {
        five: "A broken line between cooks ruins the pizza. A broken line to the boss only loses the notes.",
        student:
          "A cut between two services makes the caller time out. A cut between a service and the collector only loses reports, which leaves gaps in the traces. An order that never reaches Web isn’t reported at all.",
        expert:
          "A cut on the request path causes timeouts. A cut on the telemetry path loses spans, and a lost span’s duration looks like its parent’s self time.",
      },
    },
    {
      settings: { "propagate-context": "off" },
      text: {
        five: "The cooks aren’t sharing tags, so the boss can’t tell which notes are about the same pizza.",
        student:
          "Calls carry no trace ID, so every service starts its own trace. The collector can’t connect the spans of one order.",
        expert:
          "Without context propagation, every span is a root. Metrics and alerts still work, but you can’t attribute latency to a dependency.",
      },
    },
    {
      settings: { fault: "hidden" },
      text: {
        five: "One cook was given a bad recipe. Look at the bars, and pick that cook to bring back the old recipe.",
        student:
          "One service shipped with a bug that makes some orders slow or fail. Use the trace to find it, and name it under “Culprit” to roll it back.",
        expert:
          "After 5 s, a bug affects 40% of one service’s calls until you roll it back. Look for high self time, the deepest failed span, or repeated child spans.",
      },
    },
    {
      text: {
        five: "Every cook has a good recipe today. They still send notes to the boss.",
        student:
          "No service has a bug in this run. Each one reports to the collector once per second, separately from its responses.",
        expert:
          "No bug is injected. Counters cover every call, while spans are subject to the [sampling](term:trace-sampling) rate.",
      },
    },
  ],
  suggestions: [
    {
      done: "set culprit cart",
      text: {
        five: "Wait for a late pizza. Which cook works for a long time, and doesn’t just wait? Pick that cook.",
        student:
          "Wait for a bad order and read its trace. Which service is to blame? Name it under “Culprit” to find out.",
      },
    },
    {
      done: "crash ops",
      text: {
        five: "Click the boss to start a nap. Do the cooks keep making pizza?",
        student: "Crash the collector. Do the services keep handling orders without it?",
      },
    },
    {
      done: "crash db",
      text: {
        five: "Wake the boss and send Dot to bed. How many cooks get stuck?",
        student: "Restart the collector and crash the database. Which spans turn red?",
      },
    },
  ],
};
