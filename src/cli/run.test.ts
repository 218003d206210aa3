import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, describe, expect, test, vi } from "vitest";
import { chosenLesson } from "../sdk/testing/chatter-lesson.ts";
import type { ReplayJson, RunJson } from "./run.ts";
import { netsplit, netsplitError, netsplitJson } from "./testing/netsplit.ts";

vi.mock("./lessons.ts", () => ({ runnableScenario: () => Promise.resolve(chosenLesson()) }));

const folder = mkdtempSync(join(tmpdir(), "netsplit-"));
afterAll(() => rmSync(folder, { recursive: true }));

function file(...lines: string[]): string {
  const path = join(folder, "script.netsplit");
  writeFileSync(path, lines.join("\n"));
  return path;
}

const run = (...words: string[]) => netsplitJson<RunJson>("run", "chosen", "--for", "3s", ...words);
const runError = (...words: string[]) => netsplitError("run", "chosen", "--for", "3s", ...words);

const names = async (...words: string[]): Promise<string> =>
  (await run(...words)).nodes.map(({ id }) => id).join(" ");

test("--events lists every event, and --at shows the nodes at a given time", async () => {
  const argv = [
    "run",
    "chosen",
    "--for",
    "1s",
    "--do",
    "at 500ms crash n2",
    "--events",
    "--at",
    "600ms",
  ];
  const outcome = await netsplitJson<RunJson>(...argv, "--at", "0s");
  expect(outcome.until).toBe(1_000_000);
  expect(outcome.trace).toHaveLength(outcome.events);
  expect(outcome.trace!.map(({ text }) => text)).toContain("n2 CRASHES");
  expect(outcome.snapshots!.map(({ nodes }) => nodes[1]!.display)).toEqual(["crashed", ""]);
  expect((await netsplit(...argv)).stdout).toMatch(
    /0\.500 s {2}n2 CRASHES\n[^]*at 0\.600 s\n {2}n1 {3}talker/,
  );
  expect(await netsplitError(...argv, "--at", "2s")).toBe(
    "--at 2s is after the end of the run (1s)",
  );
});

describe("start-only parameters", () => {
  test("--set changes them, and --do can act on the nodes they add", async () => {
    expect(await names()).toBe("n1 n2 n3");
    expect(await names("--set", "talkers=5")).toBe("n1 n2 n3 n4 n5");
    const down = await run("--set", "talkers=5", "--do", "at 1s crash n5");
    expect(down.nodes.at(-1)).toMatchObject({ id: "n5", status: "crashed" });
    expect(await runError("--do", "at 1s crash n5")).toContain("there is no node “n5”");
    expect(await runError("--do", "at 1s set talkers 5")).toContain(
      "talkers is chosen before the run starts; write “set talkers 5” before the first “at”",
    );
    expect(await runError("--set", "talkers=4")).toContain("there is no value of talkers “4”");
  });

  test("a script can set them, and a --set that invalidates its steps is an error", async () => {
    const path = file("scenario chosen", "seed 3", "set talkers 5", "at 1s crash n5");
    expect(await names("--script", path)).toBe("n1 n2 n3 n4 n5");
    expect(await names("--script", path, "--set", "disk=notes")).toBe("n1 n2 n3 n4 n5");
    expect(await runError("--script", path, "--set", "talkers=2")).toMatch(
      /^with --set talkers=2, “at 1s crash n5” is invalid: there is no node “n5”/,
    );
  });

  test("replaying a variant gives the same hash", async () => {
    const { hash } = await run("--set", "talkers=5", "--seed", "9");
    const head = ["scenario chosen", "seed 9", "set talkers 5", "until 3s"];
    const replay = (...lines: string[]) => netsplitJson<ReplayJson>("replay", file(...lines));
    expect((await replay(...head, `hash ${hash}`)).hashMatches).toBe(true);
    expect((await replay(...head.toSpliced(2, 1), `hash ${hash}`)).hashMatches).toBe(false);
  });
});
