/** Decides how the code is split into files, and how a lazy file is loaded. docs/internals.md explains the result. */
import { relative, resolve } from "node:path";
import type { Plugin, Rolldown } from "vite";
import { chunkWith, digest, staticFiles } from "./bundle-graph.ts";

const source = (path: string): string => resolve("src", path).replaceAll("\\", "/");

const PRELOAD_HELPER = "\0vite/preload-helper.js";
/** Vite turns the callback in `import().then(callback)` into a thunk, which has to run after the import. */
const OWN_PRELOAD_HELPER = `
  import { importChunk } from ${JSON.stringify(source("loading/import-chunk.ts"))};
  export const __vitePreload = importChunk;
  export const __vitePreloadThunk = (...args) => importChunk(...args).then((thunk) => thunk?.());
`;
const MAIN = source("ui/app/main.tsx");
const CANVAS = source("ui/app/scenes/SceneCanvas.tsx");
const ILLUSTRATED = "ui/features/scenes/figures/Illustrated.tsx";
/** The other lazy parts that a lab opens with. */
const FIRST_SCREEN = ["LabLayout.tsx", "CanvasView.tsx"].map((path) => source(`ui/app/${path}`));
const SIMULATOR = ["worker/host.ts", "worker/scenarios.ts"].map(source);
/** Every worker needs this module, which is smaller than the headers of a file of its own. */
const PINGS = source("worker/answer-pings.ts");
/** What every lesson that is built from the Sandbox's components needs. */
const COMPONENTS = ["sandbox/from-design.ts", "sandbox/components/users.ts"].map(source);
/** The SDK's chunk gets the framework's modules that at least this many lessons use. */
const POPULAR = 14;
/** Matches the framework, except for the versioned values, which the lessons with the largest first visits don't use. */
const FRAMEWORK =
  /\/src\/(sim|sdk|checker\/online|checker(?=\/\w+\.ts))\/(?!structures\/(siblings|version-vector))/;

/** Matches the code that only the page runs. No worker may share a chunk with it. */
const PAGE_ONLY = /\/node_modules\/|\/src\/(ui|lessons)\//;
/** Matches the simulation's layers, where importing a module has no effect except to define its exports. */
const PURE = /\/src\/(sim|checker|sdk|protocols|sandbox|search|recordings)\//;
/** Matches icons and basic controls, most of which are smaller than the headers of a file of their own. */
const CONTROLS = /\/lucide-react\/.*\/icons\/|\/src\/ui\/components\/(?!position-popover)/;
const LESSON_FILE =
  /\/src\/lessons\/([^/]+)\/(lesson|scenario|reference|source|final-challenge)\.\w+$/;

/** Returns a test for whether `roots` import a module statically. It doesn't look inside packages. */
function importedBy(...roots: string[]) {
  let found: Set<string> | undefined;
  return (id: string, graph: Rolldown.ChunkingContext): boolean => {
    if (!found) {
      found = new Set(roots);
      for (const module of found)
        if (!module.includes("/node_modules/"))
          for (const next of graph.getModuleInfo(module)?.importedIds ?? []) found.add(next);
    }
    return found.has(id);
  };
}

/**
 * Returns the large chunks, each of which takes its modules' imports with it unless an earlier one has them. A hundred
 * small files would compress worse and cost a request each.
 */
function groups(): Rolldown.CodeSplittingGroup[] {
  const inLesson = importedBy(MAIN, CANVAS, source("sandbox/design/id.ts"));
  const inLab = importedBy(...FIRST_SCREEN);
  const inWorker = importedBy(...SIMULATOR, ...COMPONENTS, source("sdk/index.ts"));
  // A lesson shouldn't download what only the lab needs, unless the worker needs it too.
  const inFirstScreen: typeof inLab = (id, graph) =>
    inLesson(id, graph) || (inLab(id, graph) && inWorker(id, graph));
  const list: Rolldown.CodeSplittingGroup[] = [
    {
      debugName: "common",
      name: (id, graph) =>
        id === PINGS || (!PAGE_ONLY.test(id) && inFirstScreen(id, graph)) ? "common" : null,
    },
    { name: "simulator", test: (id) => SIMULATOR.includes(id) },
    { name: "sdk", test: FRAMEWORK, minShareCount: POPULAR },
    { name: "design", test: (id) => id === source("sandbox/design/edit.ts") },
    { name: "components", test: (id) => COMPONENTS.includes(id) },
    { name: "page", test: (id) => id === MAIN },
    { name: "canvas", test: (id) => id === CANVAS },
    {
      name: "illustration-kit",
      // Only the lab and a few exercises draw lines, and only things to play with have handles and confetti.
      test: /\/src\/ui\/illustrations\/kit\/(?!strokes|Thumb|Button|Cheer|Confetti|use-dial)|\/Illustrated\.(tsx|module\.css)/,
    },
    // The Raft lessons share these small modules, and they have the largest first visits.
    {
      name: "raft-parts",
      test: /\/illustrations\/raft-replication\/parts\/(lab|traffic|Skyline)\./,
    },
    // The first picture of log replication needs these parts, which a later picture shares.
    {
      name: "train-parts",
      test: /\/illustrations\/raft-replication\/(trains|parts\/(Row|Stock))\./,
    },
    {
      name: "airport-parts",
      test: /\/illustrations\/raft-reads\/(airport|parts\/stale)\./,
    },
    {
      name: "membership-parts",
      test: /\/illustrations\/raft-membership\/(council|parts\/(Cluster|Tallies|Showtime|describe))\./,
    },
    // Load balancing also has a large first visit, and its first picture needs all of these.
    {
      name: "checkout-parts",
      test: /\/illustrations\/load-balancing\/(store|parts\/(Checkout|Shopfront))\./,
    },
    {
      name: "raft-lessons",
      test: /\/protocols\/raft\/(client|election-parameters|lab|lesson|postcard-view|progress|selectors|tour|workload|invariants\/(elections|log-safety))\.ts/,
      includeDependenciesRecursively: false,
    },
    // The replication lessons use two or three of these small checks.
    {
      name: "replication-checks",
      test: /\/src\/(sdk|checker|checker\/online)\/(availability|linearizability|leader-fault)\.ts/,
    },
    // The lessons that check for fresh reads also use the SQL store, and content delivery has a large first visit.
    {
      name: "sql-store",
      test: /\/sandbox\/(stores\/(aging|log-store|mounted|operations|quorum-read|sql|sql-view|store|table|views)|measure\/fresh-reads)\.ts/,
      includeDependenciesRecursively: false,
    },
    { name: "offline", test: (id) => id === source("ui/features/offline/start-offline.ts") },
    { name: "controls", test: CONTROLS, minShareCount: 4, includeDependenciesRecursively: false },
  ];
  return list.map((group, i) => ({ ...group, priority: list.length - i }));
}

/**
 * Puts a lesson's ID in the names of its files, so that an update can tell which ones replace which. Mermaid's files
 * are marked too, so that `tools/scripts/budget.mjs` can keep them out of the first load.
 */
function chunkFileNames({ facadeModuleId, moduleIds }: Rolldown.PreRenderedChunk): string {
  if (moduleIds.some((id) => id.includes("/node_modules/@mermaid-js/")))
    return "assets/mermaid-[name]-[hash].js";
  // A scenario's chunk has no facade if a practice problem also imports its protocol.
  const main = facadeModuleId ?? moduleIds.find((id) => LESSON_FILE.test(id));
  const [, lesson, kind] = LESSON_FILE.exec(main ?? "") ?? [];
  return `assets/${lesson === undefined ? "[name]" : `${kind}-${lesson}`}-[hash].js`;
}

/** The classes of each CSS module, in the order in which they were named. */
const classesByFile = new Map<string, string[]>();

/** Names a class of a CSS module by its file and a number, which compresses better than Vite's readable names. */
function generateScopedName(name: string, path: string): string {
  const file = relative(".", path).replaceAll("\\", "/");
  const classes = classesByFile.get(file) ?? [];
  if (!classes.includes(name)) classes.push(name);
  classesByFile.set(file, classes);
  return `_${digest([file]).slice(0, 6)}${classes.indexOf(name).toString(36)}`;
}

export function chunks(): Plugin {
  let bundle: Rolldown.OutputBundle = {};
  return {
    name: "netsplit:chunks",
    apply: "build",
    enforce: "pre",
    config: () => ({
      css: { modules: { generateScopedName } },
      build: {
        modulePreload: {
          polyfill: false,
          // Vite also lists the chunk itself, and files that the importer has already loaded.
          resolveDependencies(file, imports, { hostId, hostType }) {
            if (hostType === "html") return imports;
            // A lesson's text has the loaders of its drawings, but only `Illustrated` calls them.
            const host = bundle[hostId];
            const isText = host?.type === "chunk" && host.facadeModuleId?.endsWith("/lesson.md");
            const loaded = staticFiles(bundle, [isText ? chunkWith(bundle, ILLUSTRATED) : hostId]);
            return imports.filter((name) => name !== file && bundle[name] && !loaded.has(name));
          },
        },
        rolldownOptions: {
          treeshake: { moduleSideEffects: [{ test: PURE, sideEffects: false }] },
          output: { chunkFileNames, codeSplitting: { groups: groups() } },
        },
      },
    }),
    load: {
      filter: { id: /vite\/preload-helper\.js$/ },
      handler: (id) => (id === PRELOAD_HELPER ? OWN_PRELOAD_HELPER : null),
    },
    generateBundle(_, finished) {
      bundle = finished;
    },
  };
}
