import { HistoryError } from "../history-error.ts";
import { EdnReader } from "./edn.ts";
import type { HistoryEvent } from "./events.ts";

/**
 * Matches the tab-separated columns of a log line: process, type, function, value, and an optional error. The logger's
 * prefix has changed over the years:
 * - `INFO  jepsen.util - 0	:invoke	:read	nil`
 * - `INFO [2019-11-08 06:38:56,868] jepsen worker 4 - jepsen.util 4	:invoke	:read	nil`
 * - `2020-09-11 15:37:05,049{GMT}	INFO	[jepsen worker 6] jepsen.util: 6	:invoke	:read	nil`
 * - `INFO [2026-03-01 00:02:11,257] jepsen worker 1 - jepsen.print 1	:invoke	:read	nil`
 *
 * `history.txt` has the same columns with nothing before them.
 */
const COLUMNS = String.raw`\s+:(invoke|ok|fail|info)\s+(?::(\S+)|nil\b)(.*)`;
const LOGGED = new RegExp(
  String.raw`\bjepsen\.(?:util|print)\b.{0,40}?\s(:nemesis|[\w-]+)${COLUMNS}`,
);
const BARE = new RegExp(String.raw`^\s*([^\s[({#;]+)${COLUMNS}`);
const LOGGER = /^[^[({#;].*\bjepsen\.\w/;
const LEVEL = /\b(?:INFO|WARN|ERROR|DEBUG)\b/;
const NEW_TEST = /\bjepsen\.core\b.{0,5}Running test/;
const COLOR = /\p{Cc}\[[\d;]*m/gu;

/**
 * Returns true if the text looks like Jepsen's log or console output.
 *
 * @param first The first nonempty line of the text.
 */
export function looksLikeLog(text: string, first: string): boolean {
  return BARE.test(first) || LOGGER.test(first.trim()) || LOGGED.test(text);
}

/**
 * Parses Jepsen log lines into events.
 *
 * @throws HistoryError if a line is malformed or the log contains a second test.
 */
export function readLog(lines: readonly string[]): HistoryEvent[] {
  const events: HistoryEvent[] = [];
  // A full log also contains other messages, stack traces, and an analysis that may repeat operations.
  const isLogged = lines.some((line) => LOGGED.test(line));
  lines.forEach((text, i) => {
    const line = i + 1;
    const match = (isLogged ? LOGGED : BARE).exec(text.replace(COLOR, ""));
    if (!match) {
      if (events.length > 0 && NEW_TEST.test(text))
        throw new HistoryError(
          line,
          "a second test begins here; check each test's jepsen.log separately",
        );
      if (isLogged || text.trim() === "" || LEVEL.test(text)) return;
      throw new HistoryError(
        line,
        "expected a process, a type, a function, and a value, like “0 :invoke :write 3”",
      );
    }
    const [, process, type, f = "", rest = ""] = match;
    // Nemesis values are free-form text, so don't parse them.
    const reader = new EdnReader(process === ":nemesis" ? "" : rest, line);
    events.push({
      process: process!.replace(/^:/, ""),
      type: type as HistoryEvent["type"],
      f,
      key: null,
      value: reader.more() ? reader.value() : undefined,
      hasError: reader.more(),
      time: null,
      line,
    });
  });
  return events;
}
