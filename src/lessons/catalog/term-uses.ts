/** Records which glossary terms each lesson links to, as in `[leader](term:leader)`. The build extracts the links. */
const found = import.meta.glob<readonly string[]>(
  ["/src/lessons/*/reference.mdx", "/src/lessons/*/lesson.md"],
  {
    query: "?terms",
    import: "default",
    eager: true,
  },
);

/** Maps each lesson ID to the distinct terms that its text links to, spelled as in the links. */
export const termsByLesson: ReadonlyMap<string, readonly string[]> = gather();

function gather(): ReadonlyMap<string, readonly string[]> {
  const uses = new Map<string, readonly string[]>();
  for (const [path, terms] of Object.entries(found)) {
    const lesson = path.split("/")[3]!;
    uses.set(lesson, [...new Set([...(uses.get(lesson) ?? []), ...terms])]);
  }
  return uses;
}
