import { HistoryError } from "../history-error.ts";
import { EdnReader } from "./edn.ts";

/** One value as a person types it, in JSON or EDN. Several words are a text. @throws HistoryError */
export function readValue(text: string, line: number): unknown {
  if (/^\s*(null\s*$|\{\s*"[^"]*"\s*:|\[.*\bnull\b)/.test(text)) {
    try {
      return JSON.parse(text);
    } catch {
      throw new HistoryError(line, `“${text.slice(0, 40)}” is no JSON`);
    }
  }
  const reader = new EdnReader(text, line);
  const value = reader.value();
  return reader.more() ? text : value;
}
