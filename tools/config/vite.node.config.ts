/**
 * Bundles for Node what is not the page: `vite build --config vite.node.config.ts` makes the
 * terminal command (`dist-cli/netsplit.js`), with `--mode bench` the benchmarks (`dist-bench/`).
 * The same globs and texts as the page's build, so the terminal sees the same lessons.
 */
import { readdirSync } from "node:fs";
import { basename } from "node:path";
import { defineConfig } from "vite";
import { texts } from "../vite/texts.ts";

function benchmarks(): Record<string, string> {
  // Two builds that are compared must have the same entries: they decide how the code is split into chunks.
  const files = process.env["NETSPLIT_BENCHMARKS"]?.split(",") ?? readdirSync("tools/bench");
  return Object.fromEntries(
    files
      .filter((file) => file.endsWith(".bench.ts"))
      .map((file) => [basename(file, ".bench.ts"), `tools/bench/${file}`]),
  );
}

export default defineConfig(({ mode }) => ({
  plugins: [texts()],
  publicDir: false,
  logLevel: "warn",
  // Bundling these two makes `netsplit check` start faster.
  ssr: { noExternal: ["commander", "valibot"] },
  build: {
    ssr: true,
    target: "node20",
    minify: false,
    sourcemap: true,
    outDir: mode === "bench" ? "dist-bench" : "dist-cli",
    emptyOutDir: true,
    rolldownOptions: {
      input:
        mode === "bench"
          ? benchmarks()
          : { netsplit: "src/cli/main.ts", "search-worker": "src/cli/search-worker.ts" },
      // All in one folder: a command finds its worker beside itself, whichever chunk it has come into.
      output: { entryFileNames: "[name].js", chunkFileNames: "[name]-[hash].js" },
    },
  },
}));
