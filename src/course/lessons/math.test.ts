import { expect, it } from "vitest";
import { parseMathMl, rehypeMath } from "./math.ts";

const text = (value: string) => ({ type: "text", value });
const element = (tagName: string, className: string[], children: object[]) => ({
  type: "element",
  tagName,
  properties: { className },
  children,
});

it("replaces inline and display formulas with MathML and leaves other code alone", () => {
  const plain = element("code", ["language-ts"], [text("x")]);
  const tree = {
    children: [
      element("p", [], [element("code", ["language-math", "math-inline"], [text("x < 1")]), plain]),
      element("pre", [], [element("code", ["language-math", "math-display"], [text("n^2")])]),
    ],
  };
  rehypeMath()(tree as never);
  const [paragraph, display] = tree.children;
  expect(paragraph?.children[0]).toMatchObject({
    properties: { dataFormula: "inline" },
    children: [{ tagName: "math" }],
  });
  expect(paragraph?.children[1]).toBe(plain);
  expect(display).toMatchObject({
    properties: { dataFormula: "block", tabIndex: 0 },
    children: [{ tagName: "math", properties: { display: "block" } }],
  });
  expect(JSON.stringify(paragraph)).toContain('"<"');
});

it("keeps the punctuation after an inline formula on the formula's line", () => {
  const tree = {
    children: [element("code", ["language-math"], [text("n")]), text("), and so on.")],
  };
  rehypeMath()(tree as never);
  expect(tree.children).toMatchObject([
    { children: [{ tagName: "math" }, text("),")] },
    text(" and so on."),
  ]);
});

it("fails the build if a formula doesn't parse", () => {
  const broken = element("code", ["language-math"], [text(String.raw`\frac{1`)]);
  expect(() => rehypeMath()({ children: [broken] } as never)).toThrow(/frac/);
});

it("parses attributes, nesting, empty elements, and entities", () => {
  expect(parseMathMl('<math a="1 &amp; 2"><mspace width="1em"/><mo>&lt;</mo></math>')).toEqual({
    type: "element",
    tagName: "math",
    properties: { a: "1 & 2" },
    children: [
      { type: "element", tagName: "mspace", properties: { width: "1em" }, children: [] },
      { type: "element", tagName: "mo", properties: {}, children: [text("<")] },
    ],
  });
});
