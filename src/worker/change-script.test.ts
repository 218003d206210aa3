import { describe, expect, test } from "vitest";
import { formatScript } from "../sim/script-text.ts";
import { parseScript } from "../sim/script.ts";
import type { ScriptChanges } from "./messages/index.ts";
import { applyChanges, withoutEnd } from "./change-script.ts";

const SCRIPT = `scenario cap
version 1
seed 7
set mode CP
rule hinted-handoff off
at 1s crash n1
at 2s set mode CA
at 3s rule write-back off
at 4s heal
until 5s
hash v2-0123456789abcdef
`;
const END = "until 5s\nhash v2-0123456789abcdef\n";

const change = (changes: ScriptChanges): string =>
  formatScript(applyChanges(parseScript(SCRIPT), changes));

describe("a changed script", () => {
  test("applies the requested settings for the whole run", () => {
    expect(change({ parameters: { mode: "AP" }, rules: { "hinted-handoff": true } })).toBe(
      `scenario cap
seed 7
set mode AP
rule hinted-handoff on
at 1s crash n1
at 3s rule write-back off
at 4s heal
`,
    );
  });

  test("changes the seed and keeps everything else", () => {
    expect(change({ seed: 8 })).toBe(
      SCRIPT.replace("version 1\n", "").replace("seed 7", "seed 8").replace(END, ""),
    );
  });

  test("keeps node and link interventions but no settings when the lesson changes", () => {
    expect(change({ scenario: "raft-election" })).toBe(
      "scenario raft-election\nseed 7\nat 1s crash n1\nat 4s heal\n",
    );
  });
});

test("withoutEnd removes only the end time and hash", () => {
  expect(formatScript(withoutEnd(parseScript(SCRIPT)))).toBe(SCRIPT.replace(END, ""));
});

test("a design’s setting holds for the whole run, wherever its owner is added", () => {
  const script = parseScript(
    "scenario sandbox\nadd api service\nat 1s set api.threads 2\nat 2s add db sql\nat 2s wire api db\n",
  );
  const parameters = { "api.threads": "9", "db.replicas": "3", "api>db.retries": "1" };
  expect(formatScript(applyChanges(script, { parameters })).split("\n").slice(2, -1)).toEqual([
    "add api service",
    "set api.threads 9",
    "at 2s add db sql replicas=3",
    "at 2s wire api db retries=1",
  ]);
});
