/**
 * Handles imports such as `./reference.mdx?terms`, which yield only the IDs of the glossary terms that the file links
 * to. This lets the page show which lessons use a term without downloading every lesson.
 */
import { readFileSync } from "node:fs";
import type { Plugin } from "vite";

const TERMS_QUERY = /\.mdx?\?terms$/;
// A virtual module ID keeps the MDX plugin from compiling the result.
const VIRTUAL_PREFIX = "\0terms:";

/** Returns the distinct glossary term IDs in links such as `[crown](term:leader)`. */
export function termsIn(text: string): readonly string[] {
  return [...new Set([...text.matchAll(/\]\(term:([^)]*)\)/g)].map(([, term]) => term!))];
}

export function termUses(): Plugin {
  return {
    name: "netsplit:terms",
    enforce: "pre",
    resolveId: {
      filter: { id: TERMS_QUERY },
      async handler(source, importer) {
        const file = await this.resolve(source.slice(0, -"?terms".length), importer);
        return file && `${VIRTUAL_PREFIX}${file.id}.js`;
      },
    },
    load: {
      filter: { id: new RegExp(`^${VIRTUAL_PREFIX}`) },
      handler(id) {
        const file = id.slice(VIRTUAL_PREFIX.length, -".js".length);
        this.addWatchFile(file);
        return `export default ${JSON.stringify(termsIn(readFileSync(file, "utf8")))};`;
      },
    },
  };
}
