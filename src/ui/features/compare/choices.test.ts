import { expect, test } from "vitest";
import type { Manifest } from "../../../worker/messages/manifest.ts";
import { comparisonChoices } from "./choices.ts";

const manifest = {
  scenario: "cap",
  parameters: [
    {
      id: "mode",
      label: "mode",
      help: "",
      values: [
        { value: "CP", label: "CP" },
        { value: "AP", label: "AP" },
      ],
    },
    {
      id: "timeout",
      label: "timeout",
      help: "",
      values: [
        { value: "1s", label: "1 s" },
        { value: "5s", label: "5 s" },
      ],
    },
  ],
  rules: [{ id: "write-back", label: "write-back", eli5: "", expert: "", source: "" }],
} as unknown as Manifest;

test("a run can be compared with every other setting, branch, and lesson", () => {
  const branch = { parent: null, from: 0, end: 9, interventions: [], name: null };
  const choices = comparisonChoices(
    manifest,
    { parameters: { mode: "AP" }, rules: { "write-back": false } },
    [
      { ...branch, id: 1, label: "before you crash n1", current: false },
      { ...branch, id: 2, label: "after you crash n1", current: true },
    ],
    [
      { id: "cap", title: "CAP" },
      { id: "raft-election", title: "Raft" },
    ] as never,
  );
  expect(choices.settings.flatMap((group) => group.choices)).toEqual([
    { beside: { changes: { parameters: { mode: "CP" } } }, left: "AP", right: "CP" },
    {
      beside: { changes: { parameters: { timeout: "5s" } } },
      left: "timeout: 1 s",
      right: "timeout: 5 s",
    },
    {
      beside: { changes: { rules: { "write-back": true } } },
      left: "without write-back",
      right: "with write-back",
    },
  ]);
  expect(choices.branches).toEqual([
    { beside: { branch: 1 }, left: "this branch", right: "before you crash n1" },
  ]);
  expect(choices.lessons).toEqual([
    { beside: { changes: { scenario: "raft-election" } }, left: "CAP", right: "Raft" },
  ]);
});
