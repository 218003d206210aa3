import { lessons } from "../../catalog/lessons.ts";
import { wholeNumber, workersOf } from "../flag-values.ts";
import type { FlagKinds, Flags } from "../flags.ts";
import { scenarioNamed } from "../lessons.ts";
import { searchInPool } from "../search-pool.ts";
import { UsageError } from "../usage.ts";
import { hunt, type HuntOutcome } from "./hunt.ts";

export const HUNT_FLAGS: FlagKinds = {
  json: "switch",
  minutes: "one",
  lesson: "one",
  seed: "one",
  workers: "one",
  folder: "one",
};

/** One search takes no longer, in wall ms: every lesson has its turn, also after one whose walks are long. */
const LONGEST_SEARCH = 60_000;
const MINUTE = 60_000;
const MOST_MINUTES = 10_000;

/** `hunt`: searches every lesson with all rules on until time is up or a hand ends it. @throws UsageError */
export async function huntCommand(
  flags: Flags,
  tell: (sentence: string) => void,
): Promise<HuntOutcome> {
  const [word] = flags.words;
  if (word !== undefined)
    throw new UsageError(`hunt takes no “${word}”; choose lessons with --lesson ${word}`);
  const named = flags.one("lesson")?.split(",") ?? lessons.map(({ id }) => id);
  const scenarios = await Promise.all([...new Set(named)].map(scenarioNamed));
  const minutes = minutesOf(flags);
  const order = {
    scenarios,
    seed: wholeNumber(flags, "seed") ?? 1,
    workers: workersOf(flags),
    folder: flags.one("folder") ?? "hunt",
  };
  const end = new AbortController();
  const stop = (): void => end.abort();
  process.once("SIGINT", stop);
  const timer = minutes === null ? undefined : setTimeout(stop, minutes * MINUTE);
  try {
    const file = new URL("./search-worker.js", import.meta.url);
    return await hunt(
      { ...order, end: end.signal },
      (lesson, request) =>
        searchInPool(file, [request], LONGEST_SEARCH, end.signal, (sentence) =>
          tell(`${lesson}: ${sentence}`),
        ),
      (find) => tell(`${find.file}: ${find.sentence}`),
    );
  } finally {
    clearTimeout(timer);
    process.off("SIGINT", stop);
  }
}

function minutesOf(flags: Flags): number | null {
  const text = flags.one("minutes");
  if (text === null) return null;
  const minutes = /^\d+(\.\d+)?$/.test(text) ? Number(text) : 0;
  if (minutes === 0 || minutes > MOST_MINUTES)
    throw new UsageError(`--minutes “${text}” is no number of minutes up to ${MOST_MINUTES}`);
  return minutes;
}

/** The outcome for people: a row for each lesson, then where the finds are. */
export function printHunt({ lessons: rows, finds }: HuntOutcome): string {
  const table = [
    ["lesson", "settings", "walks", "seconds", "finds"],
    ...rows.map((row) => [row.lesson, row.settings, row.walks, row.seconds, row.finds]),
  ];
  const lines = table.map(([lesson, ...numbers]) =>
    [String(lesson).padEnd(22), ...numbers.map((each) => String(each).padStart(9))].join(""),
  );
  const filed = finds.map(({ file, promise }) => `${file} breaks ${promise}`);
  return `${[...lines, ...filed].join("\n")}\n`;
}
