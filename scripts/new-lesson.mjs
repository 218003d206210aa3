/**
 * `npm run new-lesson -- my-lesson`: makes the folder of a new lesson, which plays and passes its tests. It is a copy of
 * `src/template/my-lesson` under the new name.
 */
import { cpSync, existsSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { ROOT } from "./install.mjs";
import { badUsage } from "./usage.mjs";

const TEMPLATE = "my-lesson";
const USAGE = "Usage: npm run new-lesson -- token-ring";

const [id, ...more] = process.argv.slice(2);
if (id === undefined || more.length > 0) badUsage(USAGE);
if (!/^[a-z][a-z0-9]*(-[a-z0-9]+)*$/.test(id))
  badUsage(`“${id}” is no name for a lesson: small letters, digits and single hyphens. ${USAGE}`);
const folder = join("src", "scenarios", id);
const path = join(ROOT, folder);
if (existsSync(path)) badUsage(`${folder} is there already.`);

const words = id.replaceAll("-", " ");
const title = words[0]?.toUpperCase() + words.slice(1);

cpSync(join(ROOT, "src", "template", TEMPLATE), path, { recursive: true });
for (const entry of readdirSync(path, { recursive: true, withFileTypes: true })) {
  if (!entry.isFile()) continue;
  const file = join(entry.parentPath, entry.name);
  const text = readFileSync(file, "utf8");
  writeFileSync(file, text.replaceAll(TEMPLATE, id).replaceAll("My lesson", title));
}

console.log(`${folder} is a whole lesson. Make it yours, file by file: CONTRIBUTING.md says how.

  npm run dev                          and open #/${id}
  npx vitest run ${folder}
  npm run convictions -- --budget 0s   replays its counterexamples and updates their hashes`);
