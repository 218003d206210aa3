/** The schedule by itself, for a strip under the canvas. */
import type { Ward } from "../../../protocols/isolation/ward.ts";
import type { Drawing } from "../kit/index.ts";
import { Schedule } from "./parts/Schedule.tsx";

export default {
  sizes: [
    [720, 130],
    [360, 115],
  ],
  describe: ({ facts: { steps } }) =>
    steps
      .map(({ by, text, anomaly }) => `${by}: ${text}${anomaly ? ` (${anomaly})` : ""}.`)
      .join(" ") || "No steps yet.",
  Picture: Schedule,
} satisfies Drawing<Ward>;
