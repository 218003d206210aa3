/**
 * Importing `name.jsonl?card` yields the title, product, and release from a recording's header, so that the page can
 * list recordings without downloading them.
 */
import { readFileSync } from "node:fs";
import type { Plugin } from "vite";

const INFO_SUFFIX = ".jsonl?card";

export function recordingInfos(): Plugin {
  return {
    name: "netsplit:recording-info",
    enforce: "pre",
    load(id) {
      if (!id.endsWith(INFO_SUFFIX)) return null;
      const path = id.slice(0, id.lastIndexOf("?"));
      this.addWatchFile(path);
      const [header = ""] = readFileSync(path, "utf8").split("\n", 1);
      const { title, product, release } = JSON.parse(header) as Record<string, unknown>;
      return {
        code: `export default ${JSON.stringify({ title, product, release })};`,
        moduleType: "js",
      };
    },
  };
}
