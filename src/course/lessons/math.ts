/**
 * Typesets math when a text is compiled. remark-math leaves TeX in `<code class="language-math">`, and this rehype plugin
 * replaces it with MathML, so a lesson's page doesn't need a math library. A formula that doesn't parse throws a
 * `LessonError`.
 */
import temml from "temml";
import { LessonError } from "./error.ts";

interface Element {
  type: "element";
  tagName: string;
  properties: Record<string, unknown>;
  children: Node[];
  position?: { start: { line: number } };
}
interface Text {
  type: "text";
  value: string;
}
type Node = Element | Text | { type: string; children?: Node[] };

const isElement = (node: Node | undefined): node is Element => node?.type === "element";
const isText = (node: Node): node is Text => node.type === "text";

/** Returns `inline` for `$x$`, `display` for `$$x$$`, and undefined for any other node. */
function mathMode(node: Node | undefined): "inline" | "display" | undefined {
  if (!isElement(node) || node.tagName !== "code") return undefined;
  const names = node.properties["className"];
  if (!Array.isArray(names) || !names.includes("language-math")) return undefined;
  return names.includes("math-display") ? "display" : "inline";
}

const ENTITIES: Record<string, string> = {
  amp: "&",
  lt: "<",
  gt: ">",
  quot: '"',
  "#39": "'",
  "#x27": "'",
};
const unescape = (text: string): string =>
  text.replace(/&(#?\w+);/g, (match, name: string) => ENTITIES[name] ?? match);

/** Parses Temml's well-formed MathML into a hast element. Throws if the markup has no root element or an unclosed tag. */
export function parseMathMl(markup: string): Element {
  const root: Element = { type: "element", tagName: "root", properties: {}, children: [] };
  const open = [root];
  for (const [, close, tag, attributes = "", empty, text] of markup.matchAll(
    /<(\/?)([\w:-]+)((?:\s+[\w:-]+="[^"]*")*)\s*(\/?)>|([^<]+)/g,
  )) {
    const parent = open.at(-1) ?? root;
    if (text !== undefined) {
      parent.children.push({ type: "text", value: unescape(text) });
    } else if (close) {
      open.pop();
    } else {
      const properties: Record<string, unknown> = {};
      for (const [, name = "", value = ""] of attributes.matchAll(/([\w:-]+)="([^"]*)"/g)) {
        properties[name === "class" ? "className" : name] = unescape(value);
      }
      const element: Element = { type: "element", tagName: tag ?? "", properties, children: [] };
      parent.children.push(element);
      if (!empty) open.push(element);
    }
  }
  const [math] = root.children;
  if (!isElement(math) || open.length !== 1)
    throw new Error(`Expected one MathML element: ${markup}`);
  return math;
}

const textOf = (node: Element): string =>
  node.children
    .filter(isText)
    .map((child) => child.value)
    .join("");

function typeset(code: Element, displayMode: boolean): Element {
  let markup: string;
  try {
    markup = temml.renderToString(textOf(code), { displayMode, throwOnError: true, xml: true });
  } catch (error) {
    const why = (error as Error).message.trim().replaceAll("\u0332", "").replaceAll(/\s+/g, " ");
    throw new LessonError(code.position?.start.line ?? 0, `this formula is invalid: ${why}`);
  }
  // Wrap the formula in a span that scrolls if it's too wide. A block formula is focusable, so that it can be scrolled
  // by keyboard.
  return {
    type: "element",
    tagName: "span",
    properties: displayMode ? { dataFormula: "block", tabIndex: 0 } : { dataFormula: "inline" },
    children: [parseMathMl(markup)],
  };
}

/** Moves the punctuation after a formula into its wrapper, because a line could otherwise break between the two. */
function keepPunctuation(formula: Element, next: Node | undefined): void {
  if (!next || !isText(next)) return;
  const value = /^[.,;:?!)]+/.exec(next.value)?.[0];
  if (value === undefined) return;
  formula.children.push({ type: "text", value });
  next.value = next.value.slice(value.length);
}

export function rehypeMath() {
  const walk = (parent: { children?: Node[] }): void => {
    parent.children?.forEach((node, at, siblings) => {
      // A display formula arrives as <pre><code>, so replace the whole <pre>.
      const inner = isElement(node) && node.tagName === "pre" ? node.children[0] : node;
      const kind = mathMode(inner);
      if (kind && isElement(inner)) {
        const formula = typeset(inner, kind === "display");
        if (kind === "inline") keepPunctuation(formula, siblings[at + 1]);
        siblings[at] = formula;
      } else if ("children" in node) walk(node);
    });
  };
  return walk;
}
