import { expect, test } from "vitest";
import type { NodeFrame } from "../../worker/messages/frame.ts";
import type { Manifest } from "../../worker/messages/manifest.ts";
import { describeMoves, movesFor } from "./exercise-moves.ts";
import type { Playing } from "./exercise-player.ts";
import { requestsOf } from "./exercise-requests.ts";
import { emptyRun } from "./run.ts";

const manifest = {
  nodes: [
    { id: "n1", kind: "server" },
    { id: "n2", kind: "server" },
    { id: "c1", kind: "client" },
    { id: "c2", kind: "client" },
  ],
  links: [
    { from: "n1", to: "n2" },
    { from: "n2", to: "n1" },
  ],
  operations: [
    { f: "read", label: "read", arguments: ["key"] },
    { f: "write", label: "write", arguments: ["key", "value"] },
  ],
  keys: ["x"],
  byzantineBehaviors: [],
  chances: [],
} as unknown as Manifest;

const timers = ["gossip", "retry"].map((label) => ({ label }));
const frames = manifest.nodes.map(({ id }) => ({
  id,
  status: "up",
  timers,
  slow: 0,
  traitor: null,
}));
const run = {
  ...emptyRun(),
  nodes: new Map(frames.map((one) => [one.id, one as unknown as NodeFrame])),
};

function playing(exercise: Partial<Playing["exercise"]>, more: Partial<Playing> = {}): Playing {
  return {
    exercise: { title: "", tools: [], timers: [], solution: [], hints: [], ...exercise },
    manifest,
    cast: ["n1", "n2", "c1"],
    isChild: false,
    ...more,
  };
}

const movesOn = (id: string, of: Playing): string[] =>
  movesFor({ type: "node", id }, run, of).map(({ label, line }) => `${label}: ${line}`);

test("a node offers only the exercise's tools, in a child's words for a child", () => {
  const exercise = { tools: ["crash", "pause", "cut"] };
  expect(movesOn("n1", playing(exercise))).toEqual(["Crash: crash n1", "Pause: pause n1"]);
  expect(movesOn("n1", playing(exercise, { isChild: true }))).toEqual([
    "Send to bed: crash n1",
    "Freeze: pause n1",
  ]);
});

test("a click on a link cuts both directions without a menu", () => {
  const moves = movesFor({ type: "link", from: "n1", to: "n2" }, run, playing({ tools: ["cut"] }));
  expect(moves.map(({ line }) => line)).toEqual(["cut n1-n2"]);
  expect(describeMoves(moves)).toBe("cut link");
});

test("named timers hide the others", () => {
  expect(movesOn("n1", playing({ tools: ["fire"] }))).toHaveLength(2);
  expect(movesOn("n1", playing({ tools: ["fire retry"] }))).toEqual([
    "Fire retry timer: fire n1 retry",
  ]);
  const named = playing({ tools: ["fire"], timers: [{ timer: "gossip", label: "Tell a friend" }] });
  expect(movesOn("n1", named)).toEqual(["Tell a friend: fire n1 gossip"]);
});

test("a client offers the solution's request among the wrong ones, and in no telling order", () => {
  const hint = {
    type: "else",
    conditions: [],
    tries: [["at 1s client c1 write x Oslo"]],
    text: "",
  } as const;
  const of = playing({
    tools: ["client"],
    solution: ["at 1s client c1 write x Rome"],
    hints: [hint],
  });
  expect(movesOn("c1", of)).toEqual([
    "Read: client c1 read x",
    "Write Oslo: client c1 write x Oslo",
    "Write Rome: client c1 write x Rome",
  ]);
  expect(requestsOf(of)!.every(({ client }) => client === "c1")).toBe(true);
});

test("a solution that picks a server offers every server", () => {
  const of = playing({ tools: ["client read"], solution: ["at 1s client c1 read x via n2"] });
  expect(requestsOf(of)!.map(({ label }) => label)).toEqual(["Read via n1", "Read via n2"]);
});

test("buttons don't give away a number, and don't list many keys", () => {
  const exercise = { tools: ["client write"], solution: ["at 1s client c1 write x 60"] };
  expect(requestsOf(playing(exercise))).toBeNull();
  expect(requestsOf(playing({ ...exercise, title: "Write 60." }))).toHaveLength(1);
  const keys = "a b c d e f g h i".split(" ");
  expect(
    requestsOf(playing({ tools: ["client read"] }, { manifest: { ...manifest, keys } })),
  ).toBeNull();
});

test("a client that the solution needs is offered even if it isn't on the canvas", () => {
  const of = playing(
    { tools: ["client read"], solution: ["at 1s client c2 read x"] },
    { cast: ["n1"] },
  );
  expect(requestsOf(of)!.map(({ line }) => line)).toEqual(["client c2 read x"]);
});

test("a task that names its key offers no other", () => {
  const exercise = {
    title: "Read “y” in time.",
    tools: ["client read"],
    solution: ["at 1s client c1 read y"],
  };
  expect(requestsOf(playing(exercise))!.map(({ label }) => label)).toEqual(["Read y"]);
  expect(requestsOf(playing({ ...exercise, title: "Find it." }))).toHaveLength(2);
});
