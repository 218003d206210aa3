/**
 * Puts `licenses.txt` beside the page. It goes by the lock file: Vite's own list leaves out what only workers, style sheets and the
 * service worker use.
 */
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import type { Plugin } from "vite";

interface Locked {
  readonly version: string;
  readonly license?: string;
  readonly dev?: boolean;
}

/** Build tools that put code of their own into the site. */
const SHIPPED_TOOLS = /\/(workbox-(core|precaching|routing|strategies)|rolldown|vite)$/;

function noticeOf(folder: string, { version, license = "see below" }: Locked): string {
  const name = folder === "" ? "Netsplit" : `${folder.split("node_modules/").at(-1)} ${version}`;
  const files = readdirSync(join(".", folder)).filter((file) =>
    /^(licen[cs]e|notice|copying)\b/i.test(file),
  );
  const texts = files.map((file) => readFileSync(join(folder, file), "utf8").trim());
  return [`${name} (${license})`, ...texts].join("\n\n");
}

export function licenses(): Plugin {
  return {
    name: "netsplit:licenses",
    generateBundle() {
      const { packages } = JSON.parse(readFileSync("package-lock.json", "utf8")) as {
        packages: Record<string, Locked>;
      };
      const notices = Object.entries(packages)
        .filter(([folder, { dev }]) => !dev || SHIPPED_TOOLS.test(folder))
        .filter(([folder]) => !folder.includes("@types/") && existsSync(join(".", folder)))
        .map(([folder, locked]) => noticeOf(folder, locked));
      this.emitFile({
        type: "asset",
        fileName: "licenses.txt",
        source: `${notices.join(`\n\n${"=".repeat(80)}\n\n`)}\n`,
      });
    },
  };
}
