/** The worker's side of the Workshop. */
import { expect, test } from "vitest";
import { programIn } from "../sim/script.ts";
import { scriptFor, withLibrary } from "../workshop/engine/testing/play.ts";
import { openWorkshop } from "../workshop/node.ts";
import { Host, type Library } from "./host.ts";
import { loadScenario, scenarioIds } from "./scenarios.ts";
import { defaultBudget } from "./search-host.ts";

const ordinary: Library = { ids: scenarioIds, load: loadScenario };
const guest: Library = { ids: [], load: (_, script = "") => openWorkshop(programIn(script)) };
const hostWith = (library: Library) => new Host(library, () => () => false);

const PROGRAM = withLibrary(
  'on("init", () => after(10, () => {',
  '  log("asking");',
  '  send("lin-kv", { type: "read", key: 1 });',
  "}));",
);

test("an ordinary worker refuses to open or search a script that has a program", async () => {
  const script = scriptFor(PROGRAM);
  const refused = { type: "refused", why: expect.stringContaining("only after you click Run") };
  expect(await hostWith(ordinary).answer({ type: "open", script })).toMatchObject(refused);
  expect(await defaultBudget(script, ordinary)).toMatchObject(refused);
});

test("a changed setting can't add code to a program", async () => {
  const host = hostWith(guest);
  const changes = { parameters: { nodes: '1\nfile other.js\n| console.error("added")' } };
  await host.answer({ type: "open", script: scriptFor(PROGRAM), changes });
  await host.answer({ type: "seek", to: 20_000 });
  expect(await host.answer({ type: "output" })).toMatchObject({ lines: [{ text: "asking" }] });
});

test("a syntax error is refused with its line", async () => {
  const script = scriptFor(withLibrary("", "const = 1;"));
  expect(await hostWith(guest).answer({ type: "open", script })).toMatchObject({
    type: "refused",
    why: expect.stringMatching(/^SyntaxError.*\(main\.js:2\)$/),
  });
});

test("the worker finds a message's line, and cuts the link to a service", async () => {
  const host = hostWith(guest);
  await host.answer({
    type: "open",
    script: scriptFor(PROGRAM, "at 1ms cut n0-lin-kv; until 20ms"),
  });
  expect(await host.answer({ type: "source", message: 1 })).toEqual({
    type: "source",
    stack: [{ file: "main.js", line: 3 }],
  });
  for (const text of ["heal lin-kv-n0", "cut lin-kv>n0"])
    expect(await host.answer({ type: "act", text })).toMatchObject({ type: "frame" });
  expect(await host.answer({ type: "refresh" })).toMatchObject({
    frame: { counters: { cut: 1 } },
  });
});

test.each([
  ["", true],
  ["// node.peers", false],
])("with the code “%s,” it's %s that a link between non-neighbors is spare", async (code, is) => {
  const script = scriptFor(withLibrary(code), "set workload broadcast\nset nodes 3");
  const spareLinks = expect.arrayContaining(["n1-n2"]);
  const reply = await hostWith(guest).answer({ type: "open", script });
  expect(reply).toMatchObject({
    manifest: { spareLinks: is ? spareLinks : expect.not.arrayContaining(["n1-n2"]) },
  });
});

test("a client's links to other servers than its own are spare", async () => {
  const script = scriptFor(withLibrary(""), "set nodes 2");
  expect(await hostWith(guest).answer({ type: "open", script })).toMatchObject({
    manifest: { spareLinks: ["n0-c2", "n1-c1"] },
  });
});
