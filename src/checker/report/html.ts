/** Markup that is already escaped and safe to insert into a page. */
export class Html {
  constructor(readonly text: string) {}
}

type Part = string | number | false | Html | readonly Html[];

/**
 * A template tag that escapes interpolated strings, because history values are untrusted. `false` renders as nothing.
 */
export function markup(pieces: TemplateStringsArray, ...parts: readonly Part[]): Html {
  return new Html(pieces.map((piece, i) => piece + escaped(parts[i] ?? false)).join(""));
}

function escaped(part: Part): string {
  if (part === false) return "";
  if (part instanceof Html) return part.text;
  if (typeof part === "object") return part.map(escaped).join("\n");
  return String(part).replace(/[&<>"']/g, (sign) => `&#${sign.charCodeAt(0)};`);
}
