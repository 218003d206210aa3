/** `name.jsonl?card` is what a list says of a recording, taken from its header: lists cost no recording's download. */
import { readFileSync } from "node:fs";
import type { Plugin } from "vite";

const CARD = ".jsonl?card";

export function recordingInfos(): Plugin {
  return {
    name: "netsplit:recording-cards",
    enforce: "pre",
    load(id) {
      if (!id.endsWith(CARD)) return null;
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
