import { describe, expect, it } from "vitest";
import { encodeDeepLinks } from "./deep-links.ts";

describe("encodeDeepLinks", () => {
  it.each([
    ["[cut](open:cut n1-n2)", "[cut](open:cut%20n1-n2)"],
    [
      "[a](open:cut n1>n2; heal) b [c](open:heal)",
      "[a](open:cut%20n1%3En2%3B%20heal) b [c](open:heal)",
    ],
    ["| [p](open:partition n1 | n2) |", "| [p](open:partition%20n1%20%7C%20n2) |"],
    ["[wrapped](open:cut\n  n1-n2)", "[wrapped](open:cut%20n1-n2)"],
    ["[encoded](open:cut%20n1-n2)", "[encoded](open:cut%20n1-n2)"],
    ["[a page](https://example.org/a(b))", "[a page](https://example.org/a(b))"],
  ])("%j", (text, expected) => expect(encodeDeepLinks(text)).toBe(expected));

  it.each([
    "Write `[cut](open:cut n1-n2)`.",
    "Write ``[cut](open:cut `n1` n2)``.",
    "```md\n[cut](open:cut n1-n2)\n```",
    "~~~\n[cut](open:cut n1-n2)\n~~~",
    "```\n[cut](open:cut n1-n2)",
  ])("leaves code alone: %j", (text) => expect(encodeDeepLinks(text)).toBe(text));

  it("finds links after code", () =>
    expect(encodeDeepLinks("`x` [a](open:b c)\n\n```\n[n](open:b c)\n```\n\n[a](open:b c)")).toBe(
      "`x` [a](open:b%20c)\n\n```\n[n](open:b c)\n```\n\n[a](open:b%20c)",
    ));

  it("isn't confused by an unmatched backtick", () =>
    expect(encodeDeepLinks("a ` b\n\n[a](open:b c) ` d")).toBe("a ` b\n\n[a](open:b%20c) ` d"));

  it("round-trips through decodeURIComponent", () => {
    const script = "partition n1 n2 | n3; set rate 50%; cut n2>n3";
    const [, encoded = ""] = /\(open:(.*)\)/.exec(encodeDeepLinks(`[x](open:${script})`)) ?? [];
    expect(decodeURIComponent(encoded)).toBe(script);
  });
});
