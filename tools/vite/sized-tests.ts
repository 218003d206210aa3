/**
 * Finds the test files that run twice: at a small size in the fast tier (`npm test`), and at full size in the slow
 * tier.
 */
import { readdirSync, readFileSync } from "node:fs";
import { dirname, join, relative, resolve, sep } from "node:path";

const ROOT = process.cwd();
const TIERS = resolve(import.meta.dirname, "test-tiers.ts");

/** Whether a file imports `test-tiers.ts`, either directly or through helpers in a `testing` folder. */
function usesTiers(file: string, known: Map<string, boolean>): boolean {
  if (!known.has(file)) {
    // Add the file to `known` before following its imports, so that an import cycle can't cause infinite recursion.
    known.set(file, false);
    const imports = [...readFileSync(file, "utf8").matchAll(/ from "(\.[^"]+\.ts)";$/gm)].map(
      ([, path]) => resolve(dirname(file), path!),
    );
    const helpers = imports.filter((path) => relative(ROOT, path).split(sep).includes("testing"));
    known.set(file, imports.includes(TIERS) || helpers.some((path) => usesTiers(path, known)));
  }
  return known.get(file)!;
}

/** Returns the test files in `src/` whose size depends on the tier, as paths from the repository root. */
export function findSizedTests(): string[] {
  const known = new Map<string, boolean>();
  return readdirSync(join(ROOT, "src"), { recursive: true, encoding: "utf8" })
    .map((path) => `src/${path.replaceAll(sep, "/")}`)
    .filter((path) => /\.test\.tsx?$/.test(path) && usesTiers(join(ROOT, path), known));
}
