/** Reads other projects' test data from the folder given to `npm run test:external`. Missing data is an error. */
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";

function locate(path: string): string {
  const root = process.env["NETSPLIT_CASES"];
  if (root === undefined) throw new Error("Run these tests with: npm run test:external -- DIR");
  return join(root, path);
}

/** Returns the text of a file, given its path within the external folder. */
export function readCase(path: string): string {
  return readFileSync(locate(path), "utf8");
}

/** Returns the sorted file names in a subfolder. Throws if the subfolder is missing or empty. */
export function listCases(folder: string): string[] {
  const names = readdirSync(locate(folder)).sort();
  if (names.length === 0) throw new Error(`${locate(folder)} has no test cases.`);
  return names;
}
