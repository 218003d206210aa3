/**
 * Checks that a newly generated lesson passes the lesson tests. It uses a copy of the repository, so that other tests
 * don't see the lesson.
 */
import { spawnSync } from "node:child_process";
import { cpSync, mkdtempSync, rmSync, symlinkSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, test } from "vitest";
import { ROOT } from "./install.mjs";

test("a new lesson passes its tests", () => {
  const tree = mkdtempSync(join(tmpdir(), "netsplit-new-lesson-"));
  const run = (...args: string[]) => {
    const { status, stdout, stderr } = spawnSync(process.execPath, args, {
      cwd: tree,
      encoding: "utf8",
      env: { ...process.env, NETSPLIT_SEEDS: "40" },
    });
    return { status, output: stdout + stderr };
  };
  try {
    for (const part of ["src", "tools", "package.json", "vite.config.ts"])
      cpSync(join(ROOT, part), join(tree, part), {
        recursive: true,
        filter: (path) => !path.includes("node_modules"),
      });
    symlinkSync(join(ROOT, "node_modules"), join(tree, "node_modules"), "junction");

    expect(run("tools/scripts/new-lesson.mjs", "token-ring")).toMatchObject({ status: 0 });
    const vitest = join(ROOT, "node_modules", "vitest", "vitest.mjs");
    const tested = run(vitest, "run", "src/lessons/token-ring");
    expect(tested.status, tested.output).toBe(0);
    expect(run("tools/scripts/new-lesson.mjs", "token-ring")).toMatchObject({
      status: 2,
      output: expect.stringContaining("already exists"),
    });
  } finally {
    rmSync(tree, { recursive: true });
  }
});
