import { HistoryError } from "../history-error.ts";
import { EdnReader } from "./edn.ts";

/**
 * Parses a user-entered value in JSON or EDN. Several words are treated as one string.
 *
 * @throws HistoryError if the value is malformed.
 */
export function readValue(text: string, line: number): unknown {
  if (/^\s*(null\s*$|\{\s*"[^"]*"\s*:|\[.*\bnull\b)/.test(text)) {
    try {
      return JSON.parse(text);
    } catch {
      throw new HistoryError(line, `“${text.slice(0, 40)}” is not valid JSON`);
    }
  }
  const reader = new EdnReader(text, line);
  const value = reader.value();
  return reader.more() ? text : value;
}
