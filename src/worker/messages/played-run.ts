import type { PlayedRun, RefusedRun } from "../../course/lessons/check-runs.ts";
import type { Reply, Request } from "./index.ts";

/** Simulates a script to its end, and returns what a lesson can refer to in it. `request` asks a simulation worker. */
export async function playRun(
  request: (request: Request) => Promise<Reply>,
  script: string,
): Promise<PlayedRun | (RefusedRun & { readonly isLost?: true })> {
  const reply = await request({ type: "open", script });
  if (reply.type === "refused") return reply;
  if (reply.type !== "opened") return { why: "couldn’t open the script", line: 0 };
  const { manifest, frame } = reply;
  const plots = await request({ type: "plots" });
  return {
    events: frame.rows?.added ?? [],
    end: frame.time,
    nodes: manifest.nodes.map(({ id }) => id),
    figures: [
      ...Object.keys(frame.figures ?? {}),
      ...(plots.type === "plots" ? plots.plots.map(({ id }) => id) : []),
    ],
    invariants: manifest.invariants.map(({ id }) => id),
    metrics: frame.metricValues?.map(({ id }) => id) ?? [],
    parameters: manifest.parameters.map(({ id }) => id),
    sliders: manifest.parameters.flatMap(({ id, range }) => (range ? id : [])),
    isDesign: manifest.design !== undefined,
  };
}
