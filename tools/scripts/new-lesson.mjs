/**
 * `npm run new-lesson -- token-ring` copies `tools/template` into `src/`, which adds a working protocol and a lesson about it.
 * Exits with code 2 if the name is invalid or already taken.
 */
import { cpSync, existsSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { ROOT } from "./install.mjs";
import { badUsage } from "./usage.mjs";

const TEMPLATE = "my-lesson";
const PARENTS = ["protocols", "lessons"];
const USAGE = "Usage: npm run new-lesson -- token-ring";

const [id, ...extra] = process.argv.slice(2);
if (id === undefined || extra.length > 0) badUsage(USAGE);
if (!/^[a-z][a-z0-9]*(-[a-z0-9]+)*$/.test(id))
  badUsage(
    `“${id}” isn’t a valid name. Use lowercase letters, digits, and single hyphens. ${USAGE}`,
  );
for (const parent of PARENTS)
  if (existsSync(join(ROOT, "src", parent, id))) badUsage(`src/${parent}/${id} already exists.`);

const words = id.replaceAll("-", " ");
const title = words[0]?.toUpperCase() + words.slice(1);

for (const parent of PARENTS) {
  const folder = join(ROOT, "src", parent, id);
  cpSync(join(ROOT, "tools", "template", parent, TEMPLATE), folder, { recursive: true });
  for (const entry of readdirSync(folder, { recursive: true, withFileTypes: true })) {
    if (!entry.isFile()) continue;
    const file = join(entry.parentPath, entry.name);
    const text = readFileSync(file, "utf8");
    writeFileSync(file, text.replaceAll(TEMPLATE, id).replaceAll("My lesson", title));
  }
}

console.log(`Created src/protocols/${id} and src/lessons/${id}. See CONTRIBUTING.md for the next steps.

  To see it:   npm run dev, then open #/${id}
  To test it:  npm run unit -- src/lessons/${id}`);
