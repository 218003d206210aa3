/** Checks that `npm run counterexamples` rejects bad options. It's in the slow tier because it builds the CLI. */
import { spawnSync } from "node:child_process";
import { join } from "node:path";
import { expect, test } from "vitest";
import { ROOT } from "./install.mjs";

test.each([
  ["--only cap/my-rule", "choose from cap/write-back"],
  ["--only my-lesson/my-rule", "matches no rule"],
  ["--only cap/write-back --budget banana", "--budget must be a duration"],
])("%s is rejected in one line", (args, message) => {
  const script = join(ROOT, "tools", "scripts", "counterexamples.mjs");
  const { status, stderr } = spawnSync(process.execPath, [script, ...args.split(" ")], {
    encoding: "utf8",
  });
  expect(stderr.trim().split("\n").at(-1)).toContain(message);
  expect(status).toBe(2);
});
