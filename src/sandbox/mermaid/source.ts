/** Finds the diagram in the text that a user pasted, and keeps track of its line numbers. */
import { numeral } from "../../sim/text/plural.ts";
import { DIAGRAM_LIMITS, DiagramError, type ScriptComment } from "./diagram.ts";
import { shorten } from "./labels.ts";

export type Syntax = "flowchart" | "architecture" | "c4";

export interface Source {
  readonly syntax: Syntax;
  /**
   * Every line of the user's text. Lines that Mermaid must not see are empty: Markdown, comments, and front matter and
   * directives, which could change Mermaid's configuration.
   */
  readonly lines: readonly string[];
  readonly comments: readonly ScriptComment[];
  readonly notes: readonly string[];
}

/** The start of a comment that holds a line of a design's script. */
export const SCRIPT_COMMENT = "%% netsplit:";

const HEADERS: readonly (readonly [Syntax, RegExp])[] = [
  ["flowchart", /^(?:flowchart|graph)\b/],
  ["architecture", /^architecture-beta\b/],
  ["c4", /^C4(?:Context|Container|Component|Dynamic|Deployment)\b/],
];

/** @throws DiagramError if the text is empty, is too large, or has no diagram of a supported type. */
export function sourceOf(text: string): Source {
  if (text.length > DIAGRAM_LIMITS.text)
    throw new DiagramError(
      `This text has ${numeral(text.length)} characters, and the limit is ${numeral(DIAGRAM_LIMITS.text)}.`,
    );
  const all = text.replace(/^\uFEFF/, "").split(/\r\n?|\n/);
  const fenced = fencesIn(all);
  const blocks = (fenced.length > 0 ? fenced : [[0, all.length] as const]).map(([start, end]) =>
    clean(all, start, end),
  );
  const supported = blocks.filter(({ syntax }) => syntax !== undefined);
  const { syntax, header, lines, comments } = supported[0] ?? blocks[0]!;
  if (header < 0) throw new DiagramError("There’s no diagram here yet. Paste one or open a file.");
  if (syntax === undefined)
    throw new DiagramError(
      `Netsplit can’t import a diagram that starts with “${shorten(lines[header]!.trim(), 30)}.” Start with flowchart, graph, architecture-beta, C4Context, or C4Container.`,
      header + 1,
    );
  const long = lines.findIndex(({ length }) => length > DIAGRAM_LIMITS.line);
  if (long >= 0)
    throw new DiagramError(
      `This line is over the limit of ${numeral(DIAGRAM_LIMITS.line)} characters. Split it into several lines.`,
      long + 1,
    );
  const notes =
    supported.length > 1
      ? [`The text has ${supported.length} diagrams. Only the one at line ${header + 1} was read.`]
      : [];
  return { syntax, lines, comments, notes };
}

/** Returns the number of the first line that has all of these IDs, preferring a line that also has the hint. */
export function lineOf({ lines }: Source, ids: readonly string[], hint = ""): number {
  const patterns = ids.map(
    (id) => new RegExp(`(?<!\\w)${id.replaceAll(/[$()*+.?[\\\]^{|}]/g, "\\$&")}(?!\\w)`),
  );
  const hasIds = (line: string) => line !== "" && patterns.every((pattern) => pattern.test(line));
  const searches = [(line: string) => line.includes(hint) && hasIds(line), hasIds];
  const found = searches.map((search) => lines.findIndex(search)).find((index) => index >= 0);
  return 1 + (found ?? lines.findIndex((line) => line !== ""));
}

/** Returns the range of lines inside each Markdown code block that may hold a diagram. */
function fencesIn(lines: readonly string[]): (readonly [start: number, end: number])[] {
  const fences = lines.flatMap((line, i) => (/^\s*(?:```|~~~)[^`~]*$/.test(line) ? i : []));
  // A fence at the very end without a partner is left over from copying.
  if (fences.length === 1 && lines.slice(fences[0]! + 1).every((line) => line.trim() === ""))
    return [[0, fences[0]!]];
  return fences.flatMap((start, i) =>
    i % 2 === 0 && /^\s*[`~]+\s*(?:\{?mermaid.*|mmd)?$/i.test(lines[start]!)
      ? [[start + 1, fences[i + 1] ?? lines.length] as const]
      : [],
  );
}

function clean(all: readonly string[], start: number, end: number) {
  const lines = Array.from<string>({ length: start }).fill("");
  const comments: ScriptComment[] = [];
  let header = -1;
  let closing: string | null = null;
  for (let i = start; i < end; i++) {
    const line = all[i]!.trim();
    const skipped = closing !== null || line.startsWith("%%") || (header < 0 && line === "---");
    if (closing !== null) closing = line.endsWith(closing) ? null : closing;
    else if (header < 0 && line === "---") closing = "---";
    else if (line.startsWith("%%{") && !line.includes("}%%")) closing = "%%";
    else if (line.startsWith(SCRIPT_COMMENT))
      comments.push({ text: line.slice(SCRIPT_COMMENT.length).trim(), line: i + 1 });
    lines.push(skipped ? "" : line);
    if (header < 0 && lines[i] !== "") header = i;
  }
  const syntax = HEADERS.find(([, pattern]) => pattern.test(lines[header] ?? ""))?.[0];
  return { syntax, header, lines, comments };
}
