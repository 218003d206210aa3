/** Tests how the shared client reports an operation that times out. */
import { expect, test } from "vitest";
import { SECOND } from "#sdk";
import { Run } from "../../sim/run.ts";
import { parseScript } from "../../sim/script.ts";
import { scriptSchemaOf } from "../../sim/script-schema.ts";
import { failoverCluster } from "./testing/cluster.ts";

const cluster = failoverCluster();
/** With no disk, the primary resigns at its first request, and no server can replace it. */
const NO_PRIMARY = [
  ...["n1", "n2", "n3"].map((id) => `at 100ms cut ${id}-disk`),
  "at 200ms client c2 write y 1",
];

test.each<[string, readonly string[], string, object]>([
  [
    "a write that every server refuses was refused",
    [...NO_PRIMARY, "at 4s client c1 write x 1"],
    "write x 1 refused",
    { outcome: "unknown", data: { reason: "refused at every attempt", answered: true } },
  ],
  [
    "a write that reaches no server has no answer",
    ["at 1s partition c1 | c2 disk n1 n2 n3", "at 4s client c1 write x 1"],
    "write x 1 no answer",
    { outcome: "unknown", data: { reason: "nobody answered in time", answered: false } },
  ],
])("%s", (_, lines, caption, expected) => {
  const text = ["scenario cluster", ...lines].join("\n");
  const run = new Run(cluster, parseScript(text, scriptSchemaOf(cluster)));
  run.seek(9 * SECOND);
  const returns = run
    .events(1, run.trace.last)
    .filter(({ type, node }) => type === "return" && node === "c1");
  expect(returns.map(({ data }) => data)).toMatchObject([expected]);
  const client = run.world.node("c1");
  const shown = cluster.renderers["client"]!.view(client.state, { id: "c1" });
  expect(shown.caption).toBe(caption);
});
