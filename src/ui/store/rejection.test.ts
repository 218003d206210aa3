import { expect, test } from "vitest";
import { formatRejection, withLine, withoutLine } from "./rejection.ts";

const rejection = (line: number) => ({ line, why: "there is no node “n9”" });

test("formats a rejection with or without its line number", () => {
  expect(withLine(rejection(1))).toBe("line 1: there is no node “n9”");
  expect(withLine(rejection(0))).toBe("there is no node “n9”");
  expect(formatRejection(rejection(1))).toBe("There is no node “n9”");
  expect(formatRejection(rejection(3))).toBe("Line 3: there is no node “n9”");
  expect(withoutLine(rejection(3))).toBe("There is no node “n9”");
});

test("an ID at the start of a rejection stays as it is, so that it can get its display name", () => {
  const about = (id: string) => ({ line: 1, why: `${id} is already crashed` });
  expect(formatRejection(about("n2"))).toBe("n2 is already crashed");
  expect(formatRejection(about("lock"), [{ id: "lock" }])).toBe("lock is already crashed");
  expect(formatRejection(rejection(1), [{ id: "t" }])).toBe("There is no node “n9”");
});
