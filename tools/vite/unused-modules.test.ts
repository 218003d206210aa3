/** The trimmed packages still do everything that the Workshop needs from them. */
import { mkdtempSync, readdirSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { build } from "vite";
import { expect, onTestFinished, test } from "vitest";
import { transpile } from "../../src/workshop/engine/transpile.ts";
import { unusedModules } from "./unused-modules.ts";

const ENGINE = "src/workshop/engine";

test("the trimmed transpiler gives the same code and errors as the whole one", async () => {
  const outDir = mkdtempSync(join(tmpdir(), "netsplit-"));
  onTestFinished(() => rmSync(outDir, { recursive: true }));
  const entry = `${ENGINE}/transpile.ts`;
  await build({
    configFile: false,
    publicDir: false,
    logLevel: "error",
    plugins: [unusedModules()],
    build: { outDir, lib: { entry, formats: ["es"], fileName: () => "trimmed.mjs" } },
  });
  const file = join(outDir, "trimmed.mjs");
  expect(readFileSync(file, "utf8")).not.toContain("jsx-runtime");
  const trimmed = (await import(pathToFileURL(file).href)) as { transpile: typeof transpile };

  const samples = readdirSync(ENGINE, { recursive: true, encoding: "utf8" })
    .filter((path) => /\.[jt]s$/.test(path))
    .map((path) => [path, readFileSync(join(ENGINE, path), "utf8")] as const);
  const cast = "enum A { B } export const f = <T>(x: T) => <number>x ?? 1_000;";
  for (const [path, code] of [...samples, ["cast.ts", cast]]) {
    const isTypeScript = path.endsWith("ts");
    expect(trimmed.transpile(path, code, isTypeScript)).toBe(transpile(path, code, isTypeScript));
  }
  expect(() => trimmed.transpile("a.js", "\nexport const a = <b />;", false)).toThrow(/a\.js:2/);
});
