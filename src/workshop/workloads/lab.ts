/** The lab's first screen for a Workshop run. The text can't depend on the program, so it describes the test. */
import type { LabGuide, LeveledText } from "../../sdk/teaching/lab-guide.ts";
import { SECOND } from "../../sim/time.ts";
import { MISMATCH } from "./lin-kv.ts";
import { STOPPED } from "./metrics.ts";
import type { WorkloadSettings } from "./settings.ts";
import type { Workload } from "./workload.ts";

/** The Workshop is for programmers, so it has no separate text for children. */
const text = (student: string): LeveledText => ({ five: student, student });

export function labGuide({ guarantee, examples }: Workload, settings: WorkloadSettings): LabGuide {
  const cut = {
    done: "partition",
    text: text("Draw a line between the nodes to partition them. What do the clients see?"),
  };
  return {
    about: text("Each node runs your program, and the clients check its answers."),
    mainSetting: { parameter: "workload" },
    traffic: { parameter: "traffic", values: ["off", "on"] },
    requests: { "*": examples },
    validRejections: [MISMATCH],
    window: Math.max(4 * SECOND, Math.ceil(4 / settings.rate) * SECOND),
    stuckAfter: Math.max(SECOND, 10 * settings.latency),
    metrics: [{ type: "latency" }],
    alarms: [
      {
        metric: STOPPED,
        atLeast: 1,
        outcome: "failing",
        headline: text("Your program stopped with an error"),
      },
    ],
    explanations: [
      {
        fault: "crash",
        text: text(
          "A node that crashes loses its variables and timers. It restarts with only what it saved to its disk.",
        ),
      },
      {
        fault: "network",
        text: text(
          "Messages on a cut link are lost, and the sender isn’t told. Only your program can send them again.",
        ),
      },
      { text: text(`The goal: ${guarantee.eli5}`) },
    ],
    suggestions: [
      ...(settings.servers.length > 1 ? [cut] : []),
      { done: "crash", text: text("Crash a node and restart it. What has it forgotten?") },
    ],
  };
}
