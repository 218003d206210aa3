import { expect, test } from "vitest";
import { sequentialLog, checked } from "../../testing/logs.ts";

const LEVELS = [
  "strict-serializable",
  "strong-session-snapshot-isolation",
  "snapshot-isolation",
] as const;
const TRANSFERS = sequentialLog(
  "1 transfer {:from a, :to b, :amount 1}",
  "2 transfer {:from c, :to d, :amount 2}",
);

test.each([
  ["a fresh read", "yes yes yes", ["3 read {a 4, b 6, c 3, d 7}"]],
  ["an old snapshot", "no yes yes", ["3 read {a 5, b 5, c 5, d 5}"]],
  ["a snapshot without the client's own transfer", "no no yes", ["1 read {a 5, b 5, c 3, d 7}"]],
  ["half a transfer", "no no no", ["3 read {a 4, b 5, c 5, d 5}"]],
  [
    "a long fork, with right totals",
    "no no no",
    ["3 read {a 4, b 6, c 5, d 5}", "4 read {a 5, b 5, c 3, d 7}"],
  ],
])("%s: %s", (_, answers, reads) => {
  const text = TRANSFERS + sequentialLog(...reads);
  expect(
    LEVELS.map((consistency) => checked(text, { consistency, initial: "5" }).answer).join(" "),
  ).toBe(answers);
});
