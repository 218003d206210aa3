/**
 * Adds the loaders of a lesson's drawings to its compiled `lesson.md`, as the export `drawings`. One table of every
 * drawing would cost each lesson almost 4 kB, and a file for each lesson's table would cost a round trip.
 */
import type { Plugin } from "vite";

const LESSON_TEXT = /\/src\/lessons\/([^/]+)\/lesson\.md$/;

/** This plugin must come after the one that compiles `lesson.md`. */
export function drawings(): Plugin {
  return {
    name: "netsplit:drawings",
    enforce: "pre",
    transform: {
      filter: { id: LESSON_TEXT },
      handler(code, id) {
        const base = `/src/ui/illustrations/${LESSON_TEXT.exec(id)![1]}`;
        const loaders = `import.meta.glob("./*.tsx", ${JSON.stringify({ base, import: "default" })})`;
        return { code: `${code}\nexport const drawings = ${loaders};`, map: null };
      },
    },
  };
}
