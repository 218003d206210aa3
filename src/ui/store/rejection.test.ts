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
