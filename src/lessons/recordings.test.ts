/** Tests every recording of a real system together with its simulated counterpart. */
import { readFileSync } from "node:fs";
import { describe, expect, test } from "vitest";
import { SECOND, type LessonScenario } from "#sdk";
import { check } from "../checker/offline/check.ts";
import type { Script } from "../sim/intervention.ts";
import { parseScript } from "../sim/script.ts";
import { isCut } from "../recordings/faults.ts";
import { readHistoryOrRecording } from "../recordings/history.ts";
import { checkCounterpart } from "../recordings/measure.ts";
import { readRecording } from "../recordings/read.ts";
import { playable } from "../recordings/scenario.ts";
import { readCounterpart } from "../recordings/simulated-counterpart.ts";

const scenarios = import.meta.glob<LessonScenario>("./*/scenario.ts", { import: "scenario" });
const files = import.meta.glob<string>("./*/recordings/*", {
  query: "?raw",
  import: "default",
  eager: true,
});
const names = [...new Set(Object.keys(files).map((path) => path.replace(/\.\w+$/, "")))];
const DOCUMENT = readFileSync("docs/recordings.md", "utf8").replaceAll(/ +/g, " ");

/** Lists when a script cuts the network, heals it, or crashes a node, to a tenth of a second. */
function faultsOf({ steps }: Script): string[] {
  const faults = steps
    .filter(({ what }) => isCut(what) || what.type === "heal" || what.type === "crash")
    .map(({ at, what }) => `${(at / SECOND).toFixed(1)} ${isCut(what) ? "cut" : what.type}`);
  return [...new Set(faults)];
}

test("the lessons' texts link to every recording, and to none that is missing", () => {
  const linked = Object.keys(scenarios)
    .flatMap((path) =>
      ["lesson.md", "reference.mdx"].map((text) => path.replace("scenario.ts", text)),
    )
    .map((path) => readFileSync(new URL(path, import.meta.url), "utf8"))
    .flatMap((text) => [...text.matchAll(/\]\(#(\/[^)]*\/recordings\/[^)]*)\)/g)])
    .map(([, path]) => `.${path}`);
  expect(new Set(linked)).toEqual(new Set(names));
});

describe.each(names)("%s", (name) => {
  const [text = "", counterpartText = ""] = [files[`${name}.jsonl`], files[`${name}.txt`]];

  test("is small and has a complete header", () => {
    const { title, release, date, what, guess, seen, capture, settings } =
      readRecording(text).header;
    expect([title, release, date, what, guess, seen, capture, settings.join()]).not.toContain("");
    expect(Buffer.byteLength(text)).toBeLessThanOrEqual(100_000);
  });

  test("has a simulated counterpart with the same faults, and all of its claims hold", async () => {
    const recording = playable(readRecording(text));
    const script = parseScript(readCounterpart(counterpartText).script);
    expect(faultsOf(script)).toEqual(faultsOf(recording.script));
    const lesson = await scenarios[`./${script.scenario}/scenario.ts`]!();
    expect(
      checkCounterpart(counterpartText, lesson, recording).filter(({ holds }) => !holds),
    ).toEqual([]);
  });

  test("appears in docs/recordings.md with its table and verdict", () => {
    const { rows } = readCounterpart(counterpartText);
    expect(rows.length).toBeGreaterThan(0);
    const table = rows.map(
      ({ what, real, simulated }) => `| ${what} | ${real.text} | ${simulated.text} |`,
    );
    const read = readRecording(text).header.model === "" ? null : readHistoryOrRecording(text);
    const verdict = read ? check(read.history, { model: read.model }).answer : "–";
    expect(DOCUMENT).toContain(
      `| \`${name.split("/").at(-1)}\` | ${verdict} ${table.join("\n| | ")}`,
    );
  });
});
