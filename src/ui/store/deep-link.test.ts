import { expect, test } from "vitest";
import { expandDeepLink } from "../../lessons/catalog/deep-link.ts";
import { readAddress } from "./routes.ts";
import { unpack } from "./link.ts";
import { deepLinkUrl } from "./deep-link.ts";

const presets = [{ id: "figure-8", opens: ["seed 1", "set batch 1"] }, { id: "split" }];

test("converts a deep link to a script and expands its preset", () => {
  expect(expandDeepLink("cap", "seed 7; at 3s crash n1 ; until 4s", presets)).toBe(
    "scenario cap\nseed 7\nat 3s crash n1\nuntil 4s\n",
  );
  expect(expandDeepLink("cap", "preset figure-8; until 9s", presets)).toBe(
    "scenario cap\nseed 1\nset batch 1\nuntil 9s\n",
  );
});

test("rejects a preset that is unknown or doesn't set up a run", () => {
  for (const id of ["split", "gone"])
    expect(() => expandDeepLink("cap", `preset ${id}`, presets)).toThrow(`“${id}”`);
});

test("builds a link that opens the script", async () => {
  const { lesson, run } = readAddress(await deepLinkUrl("cap", "seed 2; until 1s", presets));
  expect(lesson).toBe("cap");
  expect(await unpack(run!)).toBe("scenario cap\nseed 2\nuntil 1s\n");
});
