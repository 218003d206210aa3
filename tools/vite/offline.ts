/**
 * Makes the page work offline after one visit. A Workbox service worker caches everything that a lesson needs: the
 * page, the simulation worker, the lessons and their text, and the fonts.
 *
 * From Mermaid, it caches only the code for the types of diagram that the page draws or imports. The
 * exception is architecture diagrams, whose parser and layout engine would add over a megabyte for every visitor.
 */
import type { Plugin } from "vite";
import { VitePWA } from "vite-plugin-pwa";

/** The fields of a bundle output file that `neverFetched` uses. */
export interface EmittedFile {
  readonly type: "chunk" | "asset";
  readonly fileName: string;
  readonly isEntry?: boolean;
  readonly imports?: readonly string[];
  readonly dynamicImports?: readonly string[];
  readonly moduleIds?: readonly string[];
}

const MERMAID = /[\\/]node_modules[\\/](mermaid|@mermaid-js)[\\/]/;

/** The Mermaid lazy chunks that the page needs: its types of diagram and their layout engine. */
const USED_MERMAID_CHUNKS = /\/(stateDiagram-v2|sequenceDiagram|flowDiagram|c4Diagram|dagre)-/;

/** Returns the names of the chunks that are reachable only through unused parts of Mermaid. */
export function neverFetched(bundle: readonly EmittedFile[]): ReadonlySet<string> {
  const chunks = new Map(
    bundle.filter(({ type }) => type === "chunk").map((emitted) => [emitted.fileName, emitted]),
  );
  const reached = new Set<string>();
  const visit = (name: string): void => {
    const chunk = chunks.get(name);
    if (!chunk || reached.has(name)) return;
    reached.add(name);
    const { imports = [], dynamicImports = [], moduleIds = [] } = chunk;
    const isMermaid = moduleIds.some((id) => MERMAID.test(id));
    for (const next of imports) visit(next);
    for (const next of dynamicImports)
      if (!isMermaid || USED_MERMAID_CHUNKS.test(next)) visit(next);
  };
  for (const chunk of chunks.values()) if (chunk.isEntry) visit(chunk.fileName);
  return new Set([...chunks.keys()].filter((name) => !reached.has(name)));
}

export function offline(): Plugin[] {
  let unused: ReadonlySet<string> = new Set();
  return [
    {
      name: "netsplit:unused-chunks",
      apply: "build",
      generateBundle(_, bundle) {
        unused = neverFetched(Object.values(bundle) as EmittedFile[]);
      },
    },
    ...VitePWA({
      registerType: "prompt",
      // The page registers the service worker itself, once it's idle.
      injectRegister: false,
      manifest: false,
      workbox: {
        globPatterns: ["**/*.{html,js,css,woff2,svg,png,webmanifest}"],
        manifestTransforms: [
          (entries) => ({ manifest: entries.filter(({ url }) => !unused.has(url)), warnings: [] }),
        ],
        // Routes are in the URL hash, so every real page is a cached file and no fallback is needed.
        navigateFallback: null,
        // The first service worker takes control immediately. An update waits until the user accepts it.
        clientsClaim: true,
        skipWaiting: false,
        cleanupOutdatedCaches: true,
        inlineWorkboxRuntime: true,
        sourcemap: false,
      },
    }),
  ];
}
