/** The layers of `src/`, and what each one may import. ARCHITECTURE.md explains the reasons. */

/**
 * @typedef {object} Layer
 * @property {string} name
 * @property {RegExp} files Matches paths relative to `src/`. The first layer that matches wins.
 *   If the pattern has a group, each value of that group is a separate unit, and units can't import each other.
 * @property {string[]} [imports] The layers that it may import.
 * @property {string[]} [types] The layers that it may import types from.
 * @property {string[]} [inTests] The layers that only its tests may import.
 * @property {string[] | "any"} [packages] The npm packages that it may import. `node:` allows Node's own modules.
 * @property {string[]} [except] The packages that `any` doesn't cover.
 */

const FRAMEWORK = ["sim", "checker", "sdk", "#sdk"];
const REACT = ["react", "react-dom", "@xstate/react"];

/** @type {readonly Layer[]} */
export const LAYERS = [
  // Every layer may import the text helpers.
  { name: "text", files: /^sim\/text\// },
  { name: "sim", files: /^sim\//, packages: ["tinyqueue", "xstate"] },
  { name: "checker", files: /^checker\//, imports: ["sim"] },
  { name: "#sdk", files: /^sdk\/index\.ts$/, imports: FRAMEWORK },
  {
    name: "sdk",
    files: /^sdk\//,
    imports: ["sim", "checker"],
    inTests: ["#sdk"],
    packages: ["xstate"],
  },
  { name: "search", files: /^search\//, imports: FRAMEWORK },
  { name: "recordings", files: /^recordings\//, imports: FRAMEWORK, packages: ["valibot"] },
  {
    name: "protocol",
    files: /^protocols\/([^/]+)\//,
    imports: ["#sdk"],
    inTests: FRAMEWORK,
    packages: ["xstate"],
  },
  {
    name: "catalog",
    files: /^lessons\/(?:catalog|glossary|paths)\//,
    imports: ["lesson content"],
    types: FRAMEWORK,
    packages: "any",
  },
  { name: "playground", files: /^lessons\/playground\//, imports: [...FRAMEWORK, "lesson"] },
  {
    name: "lesson tests",
    files: /^lessons\/(?:testing\/|[^/]+\.(?:test|d)\.ts$)/,
    imports: [
      ...FRAMEWORK,
      "search",
      "recordings",
      "protocol",
      "lesson",
      "lesson content",
      "catalog",
    ],
    packages: ["react", "mdx"],
  },
  // The page loads these files without the simulator, so they can't import any code.
  {
    name: "lesson content",
    files:
      /^lessons\/([^/]+)\/(?:meta\.ts|glossary\.ts|lesson\.md|reference\.mdx|picture\.svg|recordings\/)/,
    types: ["#sdk"],
  },
  {
    name: "lesson",
    files: /^lessons\/([^/]+)\//,
    imports: ["#sdk", "protocol", "lesson content"],
    inTests: [...FRAMEWORK, "lesson tests"],
  },
  // The page loads a design without the simulator, so a design imports only the script language's helpers.
  {
    name: "design",
    files: /^sandbox\/(?:design|content|mermaid)\//,
    imports: ["sim"],
    types: ["sandbox"],
    inTests: [...FRAMEWORK, "sandbox", "catalog"],
  },
  { name: "sandbox", files: /^sandbox\//, imports: [...FRAMEWORK, "protocol", "design"] },
  {
    name: "messages",
    files: /^worker\/messages\//,
    imports: ["sim", "sdk"],
    types: ["checker", "search", "design", "sandbox"],
  },
  {
    name: "worker",
    files: /^worker\//,
    imports: [
      ...FRAMEWORK,
      "search",
      "recordings",
      "lesson",
      "lesson content",
      "design",
      "sandbox",
      "messages",
    ],
    packages: "any",
  },
  {
    name: "cli",
    files: /^cli\//,
    imports: [
      ...FRAMEWORK,
      "search",
      "recordings",
      "lesson",
      "lesson content",
      "catalog",
      "design",
      "sandbox",
      "messages",
    ],
    packages: ["node:", "commander"],
  },
  {
    name: "store",
    files: /^ui\/store\//,
    imports: ["messages", "catalog", "recordings", "design"],
    packages: "any",
    except: REACT,
  },
  // The shared canvas can't import this folder, which keeps it out of the lessons.
  {
    name: "design canvas",
    files: /^ui\/canvas\/design\//,
    imports: ["messages", "canvas", "design"],
    inTests: ["sandbox"],
    packages: ["d3"],
  },
  {
    name: "canvas",
    files: /^ui\/canvas\//,
    imports: ["messages"],
    types: ["design"],
    packages: "any",
    except: [...REACT, "zustand", "xstate"],
  },
  {
    name: "components",
    files: /^ui\/components\//,
    imports: ["messages"],
    types: ["store"],
    packages: "any",
  },
  {
    name: "features",
    files: /^ui\/features\//,
    imports: ["messages", "catalog", "design", "playground", "store", "components"],
    packages: "any",
  },
  {
    name: "app",
    files: /^ui\/app\//,
    imports: [
      "messages",
      "catalog",
      "design",
      "store",
      "canvas",
      "design canvas",
      "components",
      "features",
    ],
    packages: "any",
  },
];

/**
 * The only imports allowed between protocols. In each pair, the first protocol builds on the second and can import it.
 */
export const BASE_PROTOCOLS = new Map([
  ["three-phase-commit", "two-phase-commit"],
  ["session-guarantees", "consistency-models"],
]);

/** The packages that every test and test helper may import. */
export const TEST_PACKAGES = ["node:", "vitest", "vite", "fast-check", "mermaid", "dompurify"];

/**
 * The files outside `src/` that tests can import: the helpers that scale tests for the fast or full suite, and the
 * parser for `lesson.md`.
 */
export const TEST_TOOLS = ["../tools/vite/test-tiers.ts", "../tools/vite/lessons.ts"];
