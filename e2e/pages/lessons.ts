/** The IDs of all lessons: the folders in `src/lessons` that have a `meta.ts`. */
import { existsSync, readdirSync } from "node:fs";

export const LESSONS: readonly string[] = readdirSync("src/lessons")
  .filter((name) => existsSync(`src/lessons/${name}/meta.ts`))
  .toSorted();
