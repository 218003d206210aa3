/**
 * The page opens without a network after one visit: a service worker, made by workbox, keeps everything that a lesson
 * needs (page, simulation worker, lessons, texts, fonts).
 *
 * Of Mermaid it keeps what statecharts and sequence diagrams need. The page never asks for its other kinds of diagram.
 */
import type { Plugin } from "vite";
import { VitePWA } from "vite-plugin-pwa";

/** What the collector needs to know of an emitted file. */
export interface Emitted {
  readonly type: "chunk" | "asset";
  readonly fileName: string;
  readonly isEntry?: boolean;
  readonly imports?: readonly string[];
  readonly dynamicImports?: readonly string[];
  readonly moduleIds?: readonly string[];
}

const MERMAID = /[\\/]node_modules[\\/](mermaid|@mermaid-js)[\\/]/;

/** Of what Mermaid fetches by itself: the two kinds of diagram, and their layout. */
const DRAWN = /\/(stateDiagram-v2|sequenceDiagram|dagre)-/;

/** The chunks that only the unused parts of Mermaid lead to. */
export function neverFetched(bundle: readonly Emitted[]): ReadonlySet<string> {
  const chunks = new Map(
    bundle.filter(({ type }) => type === "chunk").map((emitted) => [emitted.fileName, emitted]),
  );
  const reached = new Set<string>();
  const visit = (name: string): void => {
    const chunk = chunks.get(name);
    if (!chunk || reached.has(name)) return;
    reached.add(name);
    const { imports = [], dynamicImports = [], moduleIds = [] } = chunk;
    const ofMermaid = moduleIds.some((id) => MERMAID.test(id));
    for (const next of imports) visit(next);
    for (const next of dynamicImports) if (!ofMermaid || DRAWN.test(next)) visit(next);
  };
  for (const chunk of chunks.values()) if (chunk.isEntry) visit(chunk.fileName);
  return new Set([...chunks.keys()].filter((name) => !reached.has(name)));
}

export function offline(): Plugin[] {
  let unused: ReadonlySet<string> = new Set();
  return [
    {
      name: "netsplit:what-is-kept",
      apply: "build",
      generateBundle(_, bundle) {
        unused = neverFetched(Object.values(bundle) as Emitted[]);
      },
    },
    ...VitePWA({
      registerType: "prompt",
      // The page registers it by itself, when it has nothing else to do.
      injectRegister: false,
      manifest: false,
      workbox: {
        globPatterns: ["**/*.{html,js,css,woff2,svg,png,webmanifest}"],
        manifestTransforms: [
          (entries) => ({ manifest: entries.filter(({ url }) => !unused.has(url)), warnings: [] }),
        ],
        // Addresses live behind the #: every page that exists is a file that is kept.
        navigateFallback: null,
        // The first visit is served by it at once; a later version waits until the reader says so.
        clientsClaim: true,
        skipWaiting: false,
        cleanupOutdatedCaches: true,
        inlineWorkboxRuntime: true,
        sourcemap: false,
      },
    }),
  ];
}
