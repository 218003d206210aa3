/** Lists the recordings of real systems in each lesson's `recordings` folder. */
import type { RecordingInfo } from "../../sdk/recorded.ts";

type RecordingSummary = Pick<RecordingInfo, "title" | "product" | "release">;

const found = import.meta.glob<RecordingSummary>("/src/lessons/*/recordings/*.jsonl", {
  eager: true,
  query: "?card",
  import: "default",
});

/** Returns a lesson's recordings, sorted by `name` (the file name without its extension). */
export function recordingsOf(
  lesson: string,
): readonly (RecordingSummary & { readonly name: string })[] {
  const folder = `/src/lessons/${lesson}/recordings/`;
  return Object.entries(found)
    .filter(([path]) => path.startsWith(folder))
    .map(([path, summary]) => ({ ...summary, name: path.slice(folder.length, -".jsonl".length) }))
    .sort((a, b) => a.name.localeCompare(b.name, "en"));
}
