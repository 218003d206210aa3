/** Priya trains a model on a ring of workers, or on workers that share a parameter server. */
import { circleLayout, DEFAULT_FAULTS, lesson, withVariants, type LessonVariant } from "#sdk";
import { monitors } from "../../protocols/all-reduce/invariants.ts";
import { arrows, traffic } from "../../protocols/all-reduce/metrics.ts";
import { owner } from "../../protocols/all-reduce/owner.ts";
import { server } from "../../protocols/all-reduce/server.ts";
import { parameters, rules } from "../../protocols/all-reduce/text.ts";
import { HOP, OWNER_DELAY, planOf, type Plan } from "../../protocols/all-reduce/training.ts";
import { legend, renderersFor } from "../../protocols/all-reduce/view.ts";
import { worker } from "../../protocols/all-reduce/worker.ts";
import counterexamples from "./counterexamples.json" with { type: "json" };
import { lab } from "./lab.ts";
import { namesOf } from "./text.ts";

const OWNER = "op";
const SERVER = "ps";
const CENTER = { x: 0.5, y: 0.5 };

function jobOf({ workers, isRing, hop }: Plan) {
  const ids = Array.from({ length: workers }, (_, i) => `w${i + 1}`);
  const neighbors = (i: number) => [...new Set([ids.at(i - 1)!, ids[(i + 1) % workers]!])];
  const delay = (value: number) => ({ latency: { type: "fixed", value }, order: "fifo" }) as const;
  const layout = {
    ...circleLayout(ids, { ...CENTER, rx: 0.4, offset: -0.5 }),
    ...(isRing ? { [OWNER]: CENTER } : { [SERVER]: CENTER, [OWNER]: { x: 0.04, y: 0.52 } }),
  };
  return {
    nodes: [
      ...ids.map((id, i) => ({
        id,
        kind: "worker",
        behavior: worker,
        ...(isRing && { closes: { to: neighbors(i), message: { type: "Reset" } } }),
      })),
      { id: OWNER, kind: "owner", behavior: owner },
      ...(isRing ? [] : [{ id: SERVER, kind: "server", behavior: server }]),
    ],
    links(from, to) {
      if (from.kind !== "worker" && to.kind !== "worker") return null;
      if (from.id === OWNER || to.id === OWNER) return delay(OWNER_DELAY);
      if (from.kind !== to.kind) return delay(HOP);
      return isRing && neighbors(ids.indexOf(from.id)).includes(to.id) ? delay(hop) : null;
    },
    layout,
    portrait: layout,
    renderers: renderersFor(workers),
    ...namesOf(ids),
  } satisfies LessonVariant;
}

export const scenario = lesson({
  id: "all-reduce",
  ...withVariants(parameters, (choices) => jobOf(planOf(choices))),
  emblems: { worker: "brain" },
  rules,
  monitors,
  metrics: [traffic, arrows],
  board: { figure: "ring", side: "below" },
  dashboard: ["traffic"],
  faults: { ...DEFAULT_FAULTS, stall: true },
  legend,
  childFaces: { girl: ["Priya"] },
  violations: {
    "same-model": ["The workers’ models diverged", "The robots don’t match!"],
  },
  lab,
  counterexamples,
});
