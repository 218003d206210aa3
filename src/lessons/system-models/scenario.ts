/** Maya's photo app and the servers that keep her photos. The servers never talk to each other. */
import { lesson, nodeGroup, numberOf, uniformMs, type Position } from "#sdk";
import counterexamples from "./counterexamples.json" with { type: "json" };
import { app } from "../../protocols/system-models/app.ts";
import { progress, rightPhoto } from "../../protocols/system-models/invariants.ts";
import type { Reply } from "../../protocols/system-models/messages.ts";
import { metrics } from "../../protocols/system-models/metrics.ts";
import { server } from "../../protocols/system-models/server.ts";
import { parameters, rules, WRONG_PHOTO } from "../../protocols/system-models/text.ts";
import { legend, renderers } from "../../protocols/system-models/view.ts";
import { lab } from "./lab.ts";
import { childNames, lieText, names } from "./text.ts";

/** Places the servers to Maya's right: in one column if there are only a few, and otherwise in a grid. */
function positionOf(i: number, count: number): Position {
  const columns = count <= 4 ? 1 : Math.ceil(Math.sqrt(count));
  const rows = Math.ceil(count / columns);
  return {
    x: columns === 1 ? 0.8 : 0.42 + (0.52 * (i % columns)) / (columns - 1),
    y: 0.04 + (0.92 * (Math.floor(i / columns) + 0.5)) / rows,
  };
}

function serviceOf(count: number) {
  const ids = Array.from({ length: count }, (_, i) => `s${i + 1}`);
  return {
    nodes: [
      { id: "c1", kind: "client", behavior: app },
      ...nodeGroup(ids, { kind: "server", behavior: server }),
    ],
    layout: {
      c1: { x: 0.12, y: 0.5 },
      ...Object.fromEntries(ids.map((id, i) => [id, positionOf(i, count)])),
    },
  };
}

const latency = uniformMs(200, 350);

export const scenario = lesson({
  id: "system-models",
  emblems: { server: "framed-picture" },
  ...serviceOf(3),
  variant: ({ servers }) => serviceOf(numberOf(servers)),
  links: (from, to) => (from.kind === to.kind ? null : { latency }),
  parameters,
  rules,
  operations: [
    { f: "save", label: "save", arguments: ["value"] },
    { f: "open", label: "open", arguments: [] },
  ],
  byzantineBehaviors: [
    {
      id: "lies",
      ...lieText,
      kinds: ["server"],
      says: (reply) => ((reply as Reply).to === "Open" ? { ...reply, photo: WRONG_PHOTO } : reply),
    },
  ],
  monitors: [rightPhoto, progress],
  metrics,
  dashboard: ["uptime", "silences"],
  renderers,
  names,
  childNames,
  childFaces: { girl: ["Mia"] },
  legend,
  pace: 0.4,
  violations: {
    "right-photo": ["A wrong answer (safety violated)", "Mia got a wrong answer!"],
  },
  lab,
  counterexamples,
});
