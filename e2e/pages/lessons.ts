/** Every lesson that stands: the folders of `src/lessons` with a card. */
import { existsSync, readdirSync } from "node:fs";

export const LESSONS: readonly string[] = readdirSync("src/lessons")
  .filter((name) => existsSync(`src/lessons/${name}/meta.ts`))
  .toSorted();
