/** Which recordings of real systems the lessons have: the files of their folders `recordings`. */
import type { RecordingInfo } from "../../sdk/recorded.ts";

type Card = Pick<RecordingInfo, "title" | "product" | "release">;

const found = import.meta.glob<Card>("/src/lessons/*/recordings/*.jsonl", {
  eager: true,
  query: "?card",
  import: "default",
});

/** A lesson's recordings, each with its file's name. */
export function recordingsOf(lesson: string): readonly (Card & { readonly name: string })[] {
  const folder = `/src/lessons/${lesson}/recordings/`;
  return Object.entries(found)
    .filter(([path]) => path.startsWith(folder))
    .map(([path, card]) => ({ ...card, name: path.slice(folder.length, -".jsonl".length) }))
    .sort((a, b) => a.name.localeCompare(b.name, "en"));
}
