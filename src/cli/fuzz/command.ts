import { lessons } from "../../lessons/catalog/lessons.ts";
import { EXIT, type CommandResult } from "../command.ts";
import type { FuzzOptions } from "../commands/fuzz.ts";
import { scenarioNamed } from "../lessons.ts";
import { defaultWorkers } from "../options.ts";
import { searchInPool } from "../search-pool.ts";
import { fuzz, type FuzzJson } from "./fuzz.ts";
import type { SearchRequest } from "../../search/request.ts";
import type { CounterexampleJson } from "./counterexamples.ts";
import { stress } from "./stress.ts";

const MINUTE = 60_000;
/** The time limit for one search, in wall ms. It keeps a slow lesson from starving the others. */
const SEARCH_TIME_LIMIT = MINUTE;

/** Implements `netsplit fuzz`, which runs until `--minutes` have passed or the user presses Ctrl-C. @throws UsageError */
export async function fuzzCommand(
  options: FuzzOptions,
  warn: (message: string) => void,
): Promise<CommandResult<FuzzJson>> {
  const ids = options.lesson?.split(",") ?? lessons.map(({ id }) => id);
  const controller = new AbortController();
  const { signal } = controller;
  const config = {
    scenarios: await Promise.all([...new Set(ids)].map(scenarioNamed)),
    seed: options.seed ?? 1,
    workers: options.workers ?? defaultWorkers(),
    folder: options.folder ?? "fuzz",
    signal,
  };
  const stop = (): void => controller.abort();
  process.once("SIGINT", stop);
  const timer =
    options.minutes === undefined ? undefined : setTimeout(stop, options.minutes * MINUTE);
  try {
    const file = new URL("./search-worker.js", import.meta.url);
    const onSaved = (saved: CounterexampleJson) => warn(`${saved.file}: ${saved.message}`);
    const search = (lesson: string, request: SearchRequest) =>
      searchInPool(file, [request], SEARCH_TIME_LIMIT, signal, (message) =>
        warn(`${lesson}: ${message}`),
      );
    const json = await (options.stress ? stress(config, onSaved) : fuzz(config, search, onSaved));
    const code = json.counterexamples.length > 0 ? EXIT.violation : EXIT.ok;
    return { json, text: formatFuzz(json), code };
  } finally {
    clearTimeout(timer);
    process.off("SIGINT", stop);
  }
}

/** Formats a table with one row per lesson, followed by the saved files. */
export function formatFuzz(json: FuzzJson): string {
  const table = [
    ["lesson", "configs", "walks", "seconds", "found"],
    ...json.lessons.map((row) => [
      row.lesson,
      row.configurations,
      row.walks,
      row.seconds,
      row.counterexamples,
    ]),
  ];
  const lines = table.map(([lesson, ...cells]) =>
    [String(lesson).padEnd(22), ...cells.map((cell) => String(cell).padStart(9))].join(""),
  );
  const files = json.counterexamples.map(({ file, invariant }) => `${file} violates ${invariant}`);
  return `${[...lines, ...files].join("\n")}\n`;
}
