import { isName, MAX_NODES } from "../header.ts";
import { RecordingError } from "../recording.ts";

/** Names longer than this are shortened by removing the words that all names share. */
const SHORT = 16;

/** Maps each host or service name to a unique, valid node name. @throws RecordingError if there are too many. */
export function namesFor(originals: readonly string[], what: string): ReadonlyMap<string, string> {
  if (originals.length > MAX_NODES)
    throw new RecordingError(
      0,
      `the file has ${originals.length} ${what}; the limit is ${MAX_NODES}`,
    );
  const names = new Map<string, string>();
  const words = originals.map((name) =>
    name
      .slice(0, 200)
      .split(/[^\w.-]+/)
      .filter(Boolean),
  );
  const isCommon = (word: string) =>
    words.length > 1 && words.every((candidate) => candidate.includes(word));
  originals.forEach((original, i) => {
    const own = words[i]!.filter((word) => original.length <= SHORT || !isCommon(word));
    const short = (own.length > 0 ? own : words[i]!).join("_").slice(-36);
    let name = short;
    for (let n = 1; !isName(name) || [...names.values()].includes(name); n++)
      name = `${short}_${n}`;
    names.set(original, name);
  });
  return names;
}
