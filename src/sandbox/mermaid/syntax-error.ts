/** Rewrites Mermaid's errors, which list parser tokens, as one sentence that says what to change. */
import { DIAGRAM_LIMITS, DiagramError } from "./diagram.ts";
import { shorten } from "./labels.ts";
import { lineOf, type Source, type Syntax } from "./source.ts";

/** Common mistakes. Each pattern is tested against a line whose quoted text has been removed. */
const MISTAKES: Readonly<Record<Syntax, readonly (readonly [RegExp, string])[]>> = {
  flowchart: [
    [/"/, "Add the missing quotation mark."],
    [/%%/, "Put the comment on its own line."],
    [
      /\[\(?[^[\]()/\\][^[\]()]*[({]|\|[^|[\]]*[({][^|]*\||@(?!\{)/,
      'Put the label in quotation marks, as in api["Search API (v2)"].',
    ],
    [/[>&|-]\s*end\b|^end\s*[-[(]/, "“end” is a keyword, so give that box another name."],
    [/[^-.=]->|[←→]|<--(?!.*>)/, "Write an arrow as -->, pointing to the right."],
    [/\[[^\]]*$|\([^)]*$|\{[^}]*$/, "Add the missing closing bracket."],
  ],
  architecture: [
    [
      /^(?:service|group|junction)\s+[LRTB]/,
      "Mermaid takes a capital L, R, T, or B for a side, so start the ID with a lowercase letter.",
    ],
    [/^(?:service|group)\b/, "Write it like “service db(database)[Orders] in cloud.”"],
    [/--/, "Give each end a side, as in “api:R --> L:db.”"],
  ],
  c4: [
    [/"/, "Add the missing quotation mark."],
    [/%%/, "Put the comment on its own line."],
    [/^\}$/, "Check that this boundary is opened and isn’t empty."],
    [/\w\s*\)\s*\{?$/, 'End it with a label in quotation marks, as in Rel(a, b, "Uses").'],
  ],
};

/** @param first - The index of the line that Mermaid counted as its first. */
export function syntaxError(source: Source, first: number, message: string): DiagramError {
  const { lines, syntax } = source;
  if (message.startsWith("Edge limit"))
    return new DiagramError(`This diagram is over the limit of ${DIAGRAM_LIMITS.arrows} arrows.`);
  const reported = /error on line (\d+)/.exec(message);
  if (!reported) {
    // These errors come after parsing. They're readable, and most of them name something that's in the text.
    const sentence = shorten(message.split("\n")[0]!, 160);
    const name = /(?:\[|shape: |index )([\w-]+)/.exec(sentence)?.[1];
    return new DiagramError(sentence, name === undefined ? null : lineOf(source, [name]));
  }
  const last = lines.findLastIndex((line) => line !== "");
  const at = first + Number(reported[1]) - 1;
  const count = (pattern: RegExp) => lines.filter((line) => pattern.test(line)).length;
  if (at > last && count(/^subgraph\b/) > count(/^end\b/))
    return new DiagramError(
      "A subgraph is never closed. Add a line that says “end.”",
      1 + lines.findLastIndex((line) => /^subgraph\b/.test(line)),
    );
  // The parser notices an unclosed quotation mark or bracket only on a later line.
  const unclosed = lines.findIndex(
    (line, i) => i < at && !line.includes("`") && /"|\[[^\]]*$|<--(?!.*>)/.test(unquoted(line)),
  );
  const index = unclosed >= 0 ? unclosed : lines.findLastIndex((line, i) => i <= at && line !== "");
  const line = lines[index]!;
  const advice = MISTAKES[syntax].find(([pattern]) => pattern.test(unquoted(line)))?.[1];
  return new DiagramError(
    `Mermaid can’t read “${shorten(line, 60)}”. ${advice ?? "Check its spelling and punctuation."}`,
    index + 1,
  );
}

function unquoted(line: string): string {
  return line.replaceAll(/"[^"]*"/g, "");
}
