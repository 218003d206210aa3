/** Each program here exceeds one limit by a modest margin and would end by itself, so a broken guard can't hang a test. */
import { expect, test } from "vitest";
import { EXCEEDED } from "./limits.ts";
import { firstProblem, logOf, play, withLibrary } from "./testing/play.ts";

test.each<[string, string, string, number | null]>([
  ["a long loop", "for (let i = 0; i < 2e7; i++);", EXCEEDED.work, 2],
  [
    "a long loop that catches errors",
    "try { for (let i = 0; i < 2e7; i++); } catch {}",
    EXCEEDED.work,
    2,
  ],
  [
    "a long async loop",
    "(async () => { await 0; for (let i = 0; i < 2e7; i++); })();",
    EXCEEDED.work,
    2,
  ],
  ["many random numbers", "for (let i = 0; i < 6e5; i++) Math.random();", EXCEEDED.work, 2],
  ["writing JSON often", "for (let i = 0; i < 5e5; i++) JSON.stringify(i);", EXCEEDED.work, 2],
  ...["JSON.stringify(text)", "JSON.stringify(text, null, 2)", "JSON.parse(text)"].map(
    (call): [string, string, string, number] => [
      `repeating a long ${call}`,
      `const text = "1".padEnd(1e5); for (let i = 0; i < 800; i++) ${call};`,
      EXCEEDED.work,
      2,
    ],
  ),
  [
    "many promise callbacks",
    "(async () => { for (let i = 0; i < 11e4; i++) await 0; })();",
    EXCEEDED.jobs,
    null,
  ],
  [
    "a large heap",
    "const all = []; for (let i = 0; i < 40; i++) all.push(new Uint8Array(1 << 20));",
    EXCEEDED.memory,
    2,
  ],
  [
    "deep recursion",
    "const down = (n) => (n === 0 ? 0 : 1 + down(n - 1)); down(2e4);",
    EXCEEDED.stack,
    2,
  ],
  ["a large message", 'send("n0", { type: "big", text: "x".repeat(11e5) });', EXCEEDED.output, 2],
  [
    "many messages",
    'for (let i = 0; i < 5100; i++) send("n0", { type: "x_ok" });',
    EXCEEDED.messages,
    2,
  ],
  [
    "a deep message",
    'let x = []; for (let i = 0; i < 70; i++) x = [x]; send("n0", { type: "x_ok", x });',
    EXCEEDED.depth,
    2,
  ],
  ["a large value on disk", 'disk.set("x", "x".repeat(43e5));', EXCEEDED.disk, null],
  ["many keys on disk", "for (let i = 0; i < 10100; i++) disk.set(i, 0);", EXCEEDED.disk, null],
])("%s ends in a clear error", async (_, code, message, line) => {
  const run = await play(withLibrary("after(10, () => {", code, "});"));
  expect(firstProblem(run)).toEqual({
    message: expect.stringContaining(message),
    at: line && { file: "main.js", line },
  });
  expect(run.world.node("n0").status).toBe("crashed");
});

// The comment marks the lines that can take the blame. These loops have no end, but the cases above check the guard.
test.each([
  "for (;;) {} // here\nlog(1);",
  "log(1);\nfor (;;) {} // here\nlog(2);",
  "log(1);\n\ndo {} while (true); // here\nlog(2);",
  "while (true) { // here\n  node.id; // here\n}\nlog(1);\nlog(2);",
  "log('for (');\nwhile (node.id) // here\n  node.id; // here\nfor (const id of node.ids) log(id);",
  "for (const id of node.ids) log(id);\nif (node.id) {\n  log(1);\n}\nfor (let i = 0; ; i++); // here",
  "const isReady = () => {\n  return node.id ? false : true;\n};\nwhile (!isReady()); // here",
  "function spin() {\n  for (;;); // here\n  log(1);\n}\nfor (const id of node.ids) spin();",
])("an endless loop is reported at its own line in %j", async (code) => {
  const lines = ["after(10, () => {", ...code.split("\n"), "});"];
  const problem = firstProblem(await play(withLibrary(...lines)));
  expect(problem?.message).toContain(EXCEEDED.work);
  expect(lines[problem!.at!.line - 1]).toContain("// here");
});

test("a node that has hit a limit works again after a restart", async () => {
  const program = withLibrary(
    'const boots = disk.get("boots", 0) + 1; disk.set("boots", boots);',
    "after(10, () => {",
    "  const all = [];",
    "  if (boots === 1) for (let i = 0; i < 40; i++) all.push(new Uint8Array(1 << 20));",
    '  log("boot", boots);',
    "});",
  );
  expect(logOf(await play(program, "at 500ms restart n0"))).toEqual([
    `${EXCEEDED.memory} (main.js:4)`,
    "boot 2",
  ]);
});

test("a message storm names the two types that chase each other", async () => {
  const program = withLibrary(
    'on("ping", (_, { src }) => send(src, { type: "pong" }));',
    'on("pong", (_, message) => { send(message.src, { type: "ping" }); reply(message); });',
    'on("init", () => { if (node.id === "n0") for (let i = 0; i < 4000; i++) send("n1", { type: "ping" }); });',
  );
  expect(firstProblem(await play(program, "set nodes 2; set latency 1ms; until 6ms"))).toEqual({
    message: expect.stringContaining("keeps answering “pong” with “ping,”"),
    at: { file: "main.js", line: 2 },
  });
});

test.each([
  ["computing", "for (let i = 0; i < 2e6; i++);", "keeps computing"],
  ["storing", 'disk.set("x", ++n + "x".repeat(1e6));', "megabytes per second"],
])("%s in every millisecond exhausts a budget", async (_, code, message) => {
  const run = await play(withLibrary(`let n = 0; every(1, () => { ${code} });`), "until 40ms");
  expect(firstProblem(run)?.message).toContain(message);
});

test("a long log is cut off without an error", async () => {
  const [line, ...others] = logOf(await play(withLibrary('log("x".repeat(1e5));')));
  expect([line!.length, others]).toEqual([4_001, []]);
});

test("a program can't reach the page, storage, or the network", async () => {
  const names =
    "self window document fetch XMLHttpRequest WebSocket localStorage indexedDB postMessage importScripts WebAssembly std os";
  const program = withLibrary(
    'const root = Function("return this")();',
    `log("found:", "${names}".split(" ").filter((name) => name in root).length);`,
    'log(Object.keys(require("fs")), process.env);',
    'for (const name of ["net", "http", "child_process", "../../package.json"])',
    "  try { require(name); log(name); } catch {}",
    'eval("im" + "port(\'fs\')").then(() => log("imported"), () => log("refused"));',
  );
  expect(logOf(await play(program))).toEqual(["found: 0", '["writeSync"] {}', "refused"]);
});

test("a program that tampers with its runtime can't confuse the host", async () => {
  const program = withLibrary(
    'after(1, () => { show({ role: "x" }); disk.set("a", 1); JSON.stringify = () => "[[7], null]"; });',
  );
  const run = await play(program);
  const { state, disk } = run.world.node("n0");
  expect([firstProblem(run), disk]).toEqual([null, {}]);
  expect(run.scenario.renderers["server"]!.view(state, { id: "n0" }).role).toBe("node");
});
