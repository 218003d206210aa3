/** Plain Node programs, the library, and the errors that point at their lines. */
import { describe, expect, test } from "vitest";
import type { Program } from "../../sim/program.ts";
import { LIBRARY } from "../library-api.ts";
import { openWorkshop } from "../node.ts";
import { firstProblem, logOf, play, withLibrary } from "./testing/play.ts";

function programWith(files: Record<string, string[]>): Program {
  const texts = Object.entries(files).map(([path, lines]) => [path, lines.join("\n")] as const);
  return { main: texts[0]![0], files: Object.fromEntries(texts) };
}

const ANSWER =
  "({ src, dest, body }) => JSON.stringify({ src: dest, dest: src, body: { ...body, type: body.type + '_ok', in_reply_to: body.msg_id } })";

describe("echo works", () => {
  test.each<[string, Program]>([
    [
      "with the library",
      withLibrary('on("echo", ({ echo }, message) => reply(message, { echo }));'),
    ],
    [
      "with renamed imports that span lines and follow comments",
      programWith({
        "main.js": [
          '/* A comment. */ // import { on } from "netsplit";',
          "import {",
          "  on as handle,",
          "}",
          "  from 'netsplit'",
          'import { reply } from "netsplit"',
          '(() => handle("echo", ({ echo }, message) => reply(message, { echo })))();',
        ],
      }),
    ],
    [
      "in CommonJS with readline",
      programWith({
        "echo.js": [
          "#!/usr/bin/env node",
          "// This comment mentions import, and the next line needs sloppy mode.",
          'answer = require("./lib");',
          'const lines = require("readline").createInterface({ input: process.stdin });',
          'if (require.main === module) lines.on("line", (line) => console.log(answer(JSON.parse(line))));',
        ],
        "lib/index.js": [`module.exports = ${ANSWER};`],
      }),
    ],
    [
      "in TypeScript modules with a top-level await",
      programWith({
        "src/main.ts": [
          'import * as readline from "node:readline/promises";',
          'import { answer, type Line } from "../answer.js";',
          'import settings from "./settings.json";',
          "for await (const line of readline.createInterface({ input: process.stdin }))",
          "  process.stdout.write(answer(JSON.parse(line as Line)) + settings.end);",
        ],
        "src/settings.json": ['{ "end": "\\n" }'],
        "answer.ts": ["export type Line = string;", `export const answer: Function = ${ANSWER};`],
      }),
    ],
    [
      "with raw chunks and a line that's written in pieces",
      programWith({
        "main.mjs": [
          'import fs from "fs";',
          `const answer = ${ANSWER};`,
          'process.stdin.on("data", (chunk) => {',
          "  fs.writeSync(1, Buffer.from(answer(JSON.parse(chunk.toString()))));",
          '  setTimeout(() => process.stdout.write("\\n"));',
          "});",
        ],
      }),
    ],
  ])("%s", async (_, program) => {
    const run = await play(program, "set traffic on; until 3s");
    const results = run.history().filter((event) => event.type === "return");
    expect(firstProblem(run)).toBeNull();
    expect(results.length).toBeGreaterThan(2);
    for (const { data } of results)
      expect(data).toMatchObject({ outcome: "ok", value: data.operation.value });
  });
});

test("Node's timers, clocks, and utilities behave as they do in Node", async () => {
  const program = withLibrary(
    'const { format, promisify, isDeepStrictEqual } = require("util");',
    'setTimeout(() => log("second", performance.now(), new Date().toISOString()), 20);',
    'setTimeout(() => log("third"), 20);',
    'clearTimeout(+setTimeout(() => log("never"), 5));',
    'promisify(setTimeout)(10).then(() => log("first"));',
    "const value = { set: new Set([1]), map: new Map([[1, { a: 2 }]]) };",
    'log(format("%s=%d", "x", 1), structuredClone(value), isDeepStrictEqual(value, structuredClone(value)));',
    'log(Buffer.from("é").toString("hex"), Buffer.from("w6k=", "base64").toString());',
    'const emitter = new (require("events"))().once("x", log); emitter.emit("x", "once"); emitter.emit("x", "twice");',
    'require("assert").deepStrictEqual([1], [1]);',
  );
  expect(logOf(await play(program))).toEqual([
    'x=1 {"set":[1],"map":{"1":{"a":2}}} true',
    "c3a9 é",
    "once",
    "first",
    "second 20 2026-01-01T00:00:00.020Z",
    "third",
  ]);
});

test("an interval keeps its place among other timers", async () => {
  const program = withLibrary(
    'const interval = every(10, () => log("tick", Math.round(performance.now())));',
    'after(30, () => log("tie"));',
    "after(45, () => interval.cancel());",
  );
  expect(logOf(await play(program))).toEqual(["tick 10", "tick 20", "tie", "tick 30", "tick 40"]);
});

test("a receiver gets only src, dest, and body, however the line was written", async () => {
  const text = `
    const line = (n, extra) => JSON.stringify({ src: "n0", dest: "n1", body: { type: "x", n }, ...extra });
    require("readline").createInterface({ input: process.stdin }).on("line", (text) => {
      const { dest, body } = JSON.parse(text);
      if (body.type !== "init") return console.error(text);
      console.log(JSON.stringify({ src: dest, dest: "c0", body: { type: "init_ok" } }));
      if (dest !== "n0") return;
      setTimeout(() => console.log(line(1, { secret: true })), 100);
      setTimeout(() => process.stdout.write(line(2).slice(0, 9)), 300);
      setTimeout(() => console.log(line(2).slice(9)), 400);
      setTimeout(() => console.log(line(3)), 600);
    });`;
  const run = await play({ main: "main.js", files: { "main.js": text } }, "set nodes 2");
  expect(logOf(run)).toEqual(
    [1, 2, 3].map((n) => `{"src":"n0","dest":"n1","body":{"type":"x","n":${n}}}`),
  );
});

test("listeners on process can rescue a node from uncaught errors", async () => {
  const program = withLibrary(
    'process.on("uncaughtException", (error) => log("caught", error));',
    'process.once("unhandledRejection", (reason) => log("rejected", reason));',
    "after(1, () => { throw 1; });",
    "after(2, () => { Promise.reject(2); Promise.reject(3); });",
  );
  expect(logOf(await play(program))).toEqual(["caught 1", "rejected 2", "caught 3"]);
});

test("random values differ between nodes, calls, boots, and seeds", async () => {
  const program = withLibrary("log(crypto.randomUUID()); log(crypto.randomUUID());");
  const lines = "set nodes 2; at 1ms crash n0; at 2ms restart n0";
  const ids = [
    ...logOf(await play(program, lines)),
    ...logOf(await play(program, `seed 2; ${lines}`)),
  ];
  expect(new Set(ids).size).toBe(12);
  for (const id of ids)
    expect(id).toMatch(/^[\da-f]{8}-[\da-f]{4}-4[\da-f]{3}-[89ab][\da-f]{3}-[\da-f]{12}$/);
});

describe("the library", () => {
  test("has exactly the documented exports, and each example is valid", async () => {
    const program = withLibrary(
      'for (const [name, value] of Object.entries(require("netsplit"))) {',
      "  log(name);",
      '  if (typeof value === "object") for (const key in value) log(`${name}.${key}`);',
      "}",
      ...LIBRARY.map(({ example }) => `(async () => { ${example} });`),
    );
    expect(logOf(await play(program)).sort()).toEqual(LIBRARY.map(({ name }) => name).sort());
  });

  test("rpc returns replies, throws errors, times out, and ignores a late reply", async () => {
    const program = withLibrary(
      'on("double", ({ n }, message) => reply(message, { n: 2 * n, set: new Set([n]) }));',
      'on("refuse", async () => { throw new RpcError(11, "busy"); });',
      'on("slow", async (_, message) => { await sleep(200); reply(message); });',
      'on("init", async () => {',
      '  if (node.id !== "n0") return;',
      '  for (const dest of node.ids) log((({ type, n, set }) => [type, n, set])(await rpc(dest, { type: "double", n: 2 })));',
      '  for (const type of ["refuse", "slow"])',
      '    await rpc("n1", { type }, { timeout: 100 }).catch(({ code, text }) => console.log(code, text));',
      "});",
    );
    expect(logOf(await play(program, "set nodes 2"))).toEqual([
      '["double_ok",4,[2]]',
      '["double_ok",4,[2]]',
      "11 busy",
      "0 n1 didn’t answer “slow” within 100 ms",
    ]);
  });

  test("a reply from before a crash doesn't answer a new call", async () => {
    const program = withLibrary(
      'on("ask", ({ at }, message) => reply(message, { at }));',
      'on("init", async () => node.id === "n0" && log((await rpc("n1", { type: "ask", at: performance.now() })).at));',
    );
    const lines = "set nodes 2; set latency 100ms; at 10ms crash n0; at 20ms restart n0";
    expect(logOf(await play(program, lines))).toEqual(["20"]);
  });

  test("the disk survives a crash, but not a wipe", async () => {
    const program = withLibrary(
      'log(disk.get("boots", 0), disk.get("gone", "none"));',
      'disk.set("boots", disk.get("boots", 0) + 1); disk.set("gone", 1); after(1, () => disk.delete("gone"));',
    );
    const lines =
      "at 10ms crash n0; at 20ms restart n0; at 30ms crash n0; at 40ms restart n0 wiped";
    expect(logOf(await play(program, lines))).toEqual(["0 none", "1 none", "0 none"]);
  });

  test("show draws a role, a term, the end of a log, and other fields", async () => {
    const run = await play(
      withLibrary(
        "const entries = Array.from({ length: 10 }, (_, i) => ({ term: 1 + (i >> 3) }));",
        'show({ role: "leader", term: 2, log: entries, committed: 9, status: "busy", votes: new Set(["n0"]) });',
      ),
    );
    const renderer = run.scenario.renderers["server"]!;
    const view = renderer.view(run.world.node("n0").state, { id: "n0" });
    expect(renderer.room).toEqual({ role: true, cells: 1 });
    expect(view).toMatchObject({
      role: "leader",
      isLeader: true,
      badge: { text: "2" },
      caption: "busy",
    });
    expect(view.cells.slice(-2)).toMatchObject([
      { column: "9", epoch: 2, settled: true },
      { column: "10", epoch: 2, settled: false },
    ]);
    expect(view.fields).toContainEqual({ name: "votes", value: '["n0"]', durable: false });
  });
});

describe("errors point at their line", () => {
  test.each([
    ["main.js", "const x = ;"],
    ["main.js", 'import x from "x"; const y = ;'],
    ["main.js", "});"],
    ["main.ts", "const x: = 1;"],
  ])("a syntax error in %s: %s", async (path, line) => {
    await expect(
      openWorkshop(programWith({ [path]: ["", "", line, "", "let after;"] })),
    ).rejects.toThrow(new RegExp(String.raw`^SyntaxError: .* \(${path}:3\)$`));
  });

  test.each([
    ["main.js", "(body, message) => {"],
    ["main.js", "async (body) => {"],
    ["main.js", "(body) => { body.list.forEach((item) => {"],
    ["main.ts", "(body: Body): void => {"],
  ])("a syntax error in %s inside `%s` is reported at its own line", async (path, head) => {
    const lines = ['import { on } from "netsplit";', `on("echo", ${head}`, "log(1;", "});"];
    await expect(openWorkshop(programWith({ [path]: lines }))).rejects.toThrow(`(${path}:3)`);
  });

  test("a block that never ends is reported in plain words", async () => {
    await expect(openWorkshop(withLibrary('on("echo", () => {'))).rejects.toThrow("never closed");
  });

  test.each([
    ["missing();", "ReferenceError: missing is not defined"],
    ["(async () => { await 0; null.x; })();", "Uncaught (in promise) TypeError"],
    [
      'rpc("n0", { type: "x_ok" }, { timeout: 5 });',
      "n0 didn’t answer “x_ok” within 5 ms. To handle that",
    ],
    ['send("n7", { type: "x" });', "There is no node “n7”"],
    ['process.stdout.write("hello\\n");', "Use console.error to log “hello”"],
    ['process.stdout.write("{}\\n");', "needs a src, a dest, and a body"],
    ['reply({ type: "echo" });', "reply needs the handler’s second argument"],
    ['require("express");', "Cannot find module “express.”"],
    ["process.exit(1);", "process.exit(1)"],
  ])("%s", async (code, message) => {
    const run = await play(withLibrary('on("init", () => {', 'log("before");', code, "});"));
    expect(firstProblem(run)).toEqual({
      message: expect.stringContaining(message),
      at: { file: "main.js", line: 3 },
    });
    expect(logOf(run)[0]).toBe("before");
  });

  test.each([
    ["const majority = node.ids.length / 2;", "doesn’t know node.ids until it receives “init.”"],
    ["undeclared = 1;", "undeclared is not defined"],
    ["every(100, () => {});", 'add import { every } from "netsplit"'],
  ])("%s at the top level", async (code, message) => {
    const program = programWith({ "main.js": ['import { node } from "netsplit";', code] });
    expect(firstProblem(await play(program))).toEqual({
      message: expect.stringContaining(message),
      at: { file: "main.js", line: 2 },
    });
  });

  test("in an imported TypeScript file", async () => {
    const program = programWith({
      "main.ts": ['import { fail } from "./lib/fail";', "fail();"],
      "lib/fail.ts": [
        "interface A {",
        "  a: 1;",
        "}",
        "export function fail(): A {",
        '  throw new Error("no");',
        "}",
      ],
    });
    expect(firstProblem(await play(program))).toEqual({
      message: "Error: no",
      at: { file: "lib/fail.ts", line: 5 },
    });
  });
});

test.each([
  ["does nothing", "", 0],
  ["only keeps a timer", "setInterval(() => {}, 1000);", 5_000_000],
])("a program that %s is told to answer init", async (_, code, time) => {
  const run = await play(programWith({ "main.js": [code] }), "until 6s");
  expect(run.scenario.outputOf(run)).toMatchObject([
    { time, text: expect.stringContaining("“init_ok”") },
  ]);
});

test("requests wait until a slow program has answered init", async () => {
  const program = programWith({
    "main.js": [
      `const answer = ${ANSWER};`,
      'require("readline").createInterface({}).on("line", (line) => {',
      "  const message = JSON.parse(line);",
      "  console.error(message.body.type, performance.now());",
      '  setTimeout(() => console.log(answer(message)), message.body.type === "init" ? 2000 : 1);',
      "});",
    ],
  });
  const run = await play(program, "set traffic on; until 3s");
  expect(logOf(run).slice(0, 2)).toEqual(["init 0", "echo 2000"]);
});
