/** The chunks that arrive in the puzzle about hashes, some of which differ from the publisher's. */

/** The publisher's version of each chunk that Alice still needs. */
export const ORIGINALS: Readonly<Record<number, string>> = { 6: "maps", 7: "music", 8: "rules" };

export interface Delivery {
  readonly sender: string;
  readonly says: string;
  readonly chunk: number;
  readonly contents: string;
  /** What the learner reads after making the right choice. The next chunk is showing by then, so it names the sender. */
  readonly lesson: string;
}

/** Returns a four-digit hash. Real hashes are far longer, so that no one can find two chunks with the same one. */
export function hashOf(contents: string): string {
  let hash = 7;
  for (let i = 0; i < contents.length; i++)
    hash = (hash * 613 + contents.charCodeAt(i) * 89) % 9973;
  return String(hash).padStart(4, "0");
}

export const publishedHashOf = (chunk: number): string => hashOf(ORIGINALS[chunk]!);

export const isGenuine = ({ chunk, contents }: Delivery): boolean =>
  hashOf(contents) === publishedHashOf(chunk);

export const DELIVERIES: readonly Delivery[] = [
  {
    sender: "Bob",
    says: "Here’s\nchunk 6!",
    chunk: 6,
    contents: "maps",
    lesson: "Bob’s chunk 6 was real. What about this one?",
  },
  {
    sender: "Carol",
    says: "From your\nbest friend!",
    chunk: 7,
    contents: "virus",
    lesson: "Carol’s was a fake! Even friends get viruses.",
  },
  {
    sender: "Stranger",
    says: "Psst. Want\nchunk 7?",
    chunk: 7,
    contents: "music",
    lesson: "The stranger’s was real. Only the hash matters.",
  },
  {
    sender: "Dave",
    says: "Chunk 8,\nI think.",
    chunk: 8,
    contents: "maps",
    lesson: "Dave’s “chunk 8” was really chunk 6.",
  },
  {
    sender: "Stranger",
    says: `It’s ${publishedHashOf(8)}.\nTrust me!`,
    chunk: 8,
    contents: "spyware",
    lesson: "The stranger lied. Trust your own math.",
  },
  {
    sender: "Carol",
    says: "Give me\nanother try?",
    chunk: 8,
    contents: "rules",
    lesson: "Carol’s chunk 8 was real.",
  },
];

/** Returns how far the learner got. Each choice is whether to keep that delivery, and the first mistake ends the game. */
export function gameAfter(choices: readonly boolean[]) {
  const mistake = DELIVERIES.findIndex(
    (one, i) => i < choices.length && choices[i] !== isGenuine(one),
  );
  const passed = mistake < 0 ? choices.length : mistake;
  const open = passed === DELIVERIES.length ? "solved" : "playing";
  return {
    state: mistake < 0 ? open : choices[mistake] ? "ruined" : "wasted",
    delivery: DELIVERIES[Math.min(passed, DELIVERIES.length - 1)]!,
    kept: DELIVERIES.slice(0, passed)
      .filter(isGenuine)
      .map(({ chunk }) => chunk),
  } as const;
}
