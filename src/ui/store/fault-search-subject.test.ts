import { expect, test } from "vitest";
import { CHALLENGES } from "../../sandbox/content/challenges.ts";
import { startOf } from "../../sandbox/content/challenges/rules.ts";
import { applyEdit } from "../../sandbox/design/edit.ts";
import { designScript } from "../../sandbox/design/text.ts";
import { scheduleIn } from "./design-scripts.ts";
import { subjectOf } from "./fault-search-subject.ts";

test.each(CHALLENGES)(
  "a search in $id keeps the traffic and leaves out the faults",
  (challenge) => {
    const design = startOf(challenge);
    const users = design.components.filter(({ kind }) => kind === "users").map(({ name }) => name);
    const { script, moment } = subjectOf(design, 1, { type: "challenge", id: challenge.id });
    const lines = scheduleIn(script).map(({ text }) => text);
    expect(lines).toContain(`set ${users[0]}.rate 0`);
    for (const line of lines) expect(users).toContain(/^set (\w+)\./.exec(line)?.[1]);
    expect(moment).toBeLessThan(challenge.duration * 1_000_000);
  },
);

test("a challenge's fixed settings apply to the search without changing the user's design", () => {
  const challenge = CHALLENGES[0]!;
  const design = applyEdit(startOf(challenge), "set api.threads 999");
  const { script } = subjectOf(design, 1, { type: "challenge", id: challenge.id });
  expect(script.startsWith(`${designScript(design)}at 0us set api.threads 16\n`)).toBe(true);
});
