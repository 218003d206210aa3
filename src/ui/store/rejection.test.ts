import { expect, test } from "vitest";
import { asSentence, withLine, withoutLine } from "./rejection.ts";

const refusal = (line: number) => ({ line, why: "there is no node “n9”" });

test("formats a rejection with or without its line number", () => {
  expect(withLine(refusal(1))).toBe("line 1: there is no node “n9”");
  expect(withLine(refusal(0))).toBe("there is no node “n9”");
  expect(asSentence(refusal(1))).toBe("There is no node “n9”");
  expect(asSentence(refusal(3))).toBe("Line 3: there is no node “n9”");
  expect(withoutLine(refusal(3))).toBe("There is no node “n9”");
});
