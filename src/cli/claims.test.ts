import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { netsplit, netsplitError } from "./testing/netsplit.ts";

const folder = mkdtempSync(join(tmpdir(), "netsplit-claims-"));
afterAll(() => rmSync(folder, { recursive: true }));

const file = join(folder, "run.txt");

function script(...lines: string[]): string {
  writeFileSync(file, ["scenario cap", "at 1s crash n2", "until 2s", ...lines].join("\n"));
  return file;
}

test("a false claim is reported with its line and what actually happened", async () => {
  expect(await netsplit("claims", script("#= 1.1s n2 crashed", "#try => n1 CRASHES"))).toEqual({
    code: 1,
    stdout: `${file}: 1 of 2 claims hold\n  line 5: #try => n1 CRASHES\n    actual: nothing\n`,
    stderr: "",
  });
});

test("a malformed claim is bad input, with its file and line", async () => {
  expect(await netsplitError("claims", script("#= 1.1s n9 crashed"))).toContain(
    `${file}, line 4: there is no node “n9”`,
  );
  expect(await netsplitError("claims")).toBe("missing required argument 'files'");
});
