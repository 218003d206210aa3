/**
 * Tests the effects that an action produces. Every step runs on the compiled statechart, and the result is compared
 * with that of XState's interpreter.
 */
import { expect, expectTypeOf, test } from "vitest";
import type { Boot } from "../../sim/behavior.ts";
import type { MachineBehavior } from "./machine.ts";
import type { LogEvent } from "../logs.ts";
import { compile } from "../../sim/statechart/compile.ts";
import { checkedByXState } from "../../sim/statechart/testing/oracle.ts";
import type { ProtocolNode } from "./node.ts";
import { protocol } from "./protocol.ts";

type Ping = { readonly type: "Ping" };
type Vote = { readonly type: "Vote"; readonly term: number };
type Logs = { readonly voted: LogEvent<{ term: number }>; readonly idle: LogEvent<unknown> };

interface Context {
  readonly term: number;
  readonly vote: string | null;
  readonly count: number;
}

type Body = (node: ProtocolNode<Ping | Vote, Logs, Context>) => void;

const clocks = { now: 5_000, monotonic: 20, random: 3 };
const boot: Boot = {
  id: "n1",
  peers: [],
  members: {},
  disk: {},
  settings: { parameters: {}, rules: {} },
  config: null,
  ...clocks,
};

/** Returns a node that runs `body` for every `Ping`, or once when it boots. */
function nodeWith(body: Body, { writeUnchanged = false, writeAs = {}, atBoot = false } = {}) {
  const { machine, action } = protocol<Ping | Vote, Logs, Context>()({
    initialContext: () => ({ term: 0, vote: null, count: 0 }),
    durable: ["term", "vote"],
    writeUnchanged,
    writeAs,
    delays: { tick: ({ count }, random) => 100 * count + random },
  });
  const chart = atBoot ? { entry: action(body) } : { on: { Ping: { actions: action(body) } } };
  const xstate = (machine(chart) as MachineBehavior).machine;
  return checkedByXState(compile(xstate)!, xstate);
}

function handlePing(body: Body, options?: Parameters<typeof nodeWith>[1]) {
  const node = nodeWith(body, options);
  return node.react(node.boot(boot).state, { type: "Ping", from: "n2", ...clocks });
}

const PING = { type: "Ping" } as const;
const sent = { type: "send", params: { to: "n2", message: PING } };
const written = (params: object) => ({ type: "persist", params });

test("a changed durable field is written before a message, even one that was sent first", () => {
  const { state, effects } = handlePing((node) => {
    node.reply(PING);
    node.assign({ term: 1, count: 1 });
    node.assign({ term: node.context.term + 1 });
  });
  expect(effects).toEqual([written({ term: 2 }), sent]);
  expect(state.context).toEqual({ term: 2, vote: null, count: 1 });
});

test("volatile fields and unchanged durable fields are not written", () => {
  expect(handlePing((node) => node.assign({ term: 0, count: 1 })).effects).toEqual([]);
});

test("with writeUnchanged, assigned fields are written in the order of assignment", () => {
  const body: Body = (node) => node.assign({ vote: null, count: 1, term: 1 });
  const [write] = handlePing(body, { writeUnchanged: true }).effects;
  expect(Object.entries(write!.params)).toEqual([
    ["vote", null],
    ["term", 1],
  ]);
});

test("persist writes where it is called, with the values at the end of the action", () => {
  const { effects } = handlePing((node) => {
    node.log("idle");
    node.persist();
    node.reply(PING);
    node.assign({ term: 1 });
  });
  const logged = { type: "log", params: { name: "idle" } };
  expect(effects).toEqual([logged, written({ term: 1, vote: null }), sent]);
});

test("persist can't delay a write until after a message, or leave out a changed field", () => {
  const { effects } = handlePing((node) => {
    node.assign({ term: 1, vote: "n2" });
    node.persist("vote");
    node.reply(PING);
    node.persist("term");
  });
  expect(effects).toEqual([
    written({ term: 1 }),
    written({ vote: "n2" }),
    sent,
    written({ term: 1 }),
  ]);
});

test("a change can opt out of persistence, but doesn't cancel the write of an earlier change", () => {
  const { state, effects } = handlePing((node) => {
    node.assign({ term: 1 });
    node.assign({ term: 2, vote: "n2" }, { persist: false });
  });
  expect(effects).toEqual([written({ term: 2 })]);
  expect(state.context).toMatchObject({ vote: "n2" });
});

test("writeAs changes what is written, but not the context", () => {
  const body: Body = (node) => {
    node.assign({ term: 1, vote: "n2" });
    node.reply(PING);
    node.persist("vote");
  };
  const { state, effects } = handlePing(body, { writeAs: { vote: () => null } });
  expect(effects).toEqual([written({ term: 1, vote: null }), sent, written({ vote: null })]);
  expect(state.context).toMatchObject({ vote: "n2" });
});

test("only durable fields are restored from disk", () => {
  const { state } = nodeWith(() => {}).boot({ ...boot, disk: { term: 7, count: 7 } });
  expect(state.context).toEqual({ term: 7, vote: null, count: 0 });
});

test("an action that changes nothing keeps the same snapshot", () => {
  const node = nodeWith((self) => self.reply(PING));
  const { state } = node.boot(boot);
  expect(node.react(state, { type: "Ping", from: "n2", ...clocks }).state).toBe(state);
});

test("timers, logs, and client operations become effects in the order of the calls", () => {
  const { effects } = handlePing((node) => {
    node.call(1, { f: "read" });
    node.send(["n2", "n3"], PING);
    node.setTimer("timeout", 50, { id: "timeout 1", data: { op: 1 } });
    node.cancelTimer("timeout 0");
    node.assign({ count: 2 });
    node.restartTimer("tick");
    node.restartTimer("tick", 9);
    node.log("voted", { term: 1 });
    node.return({ op: 1, outcome: "ok" });
  });
  expect(effects.map(({ type, params }) => [type, params])).toEqual([
    ["call", { op: 1, operation: { f: "read" } }],
    ["broadcast", { to: ["n2", "n3"], message: PING }],
    [
      "setTimer",
      { id: "timeout 1", label: "timeout", delay: 50, event: { type: "timeout", op: 1 } },
    ],
    ["cancelTimer", { id: "timeout 0" }],
    ["restartTimer", { label: "tick", delay: 203 }],
    ["restartTimer", { label: "tick", delay: 9 }],
    ["log", { name: "voted", data: { term: 1 } }],
    ["return", { op: 1, outcome: "ok" }],
  ]);
});

test("the clocks and the random value are available at boot and for messages", () => {
  const body: Body = (node) => node.assign({ count: node.now + node.monotonic + node.random });
  expect(handlePing(body).state.context).toMatchObject({ count: 5_023 });
  expect(nodeWith(body, { atBoot: true }).boot(boot).state.context).toMatchObject({ count: 5_023 });
});

test("misuse gives an error that says what is allowed", () => {
  expect(() => handlePing((node) => node.persist("count"))).toThrow(
    'Can\'t persist "count". The durable fields are: term, vote.',
  );
  expect(() => handlePing((node) => node.restartTimer("tock"))).toThrow(
    'Unknown delay "tock". The delays are: tick.',
  );
  expect(() => nodeWith((node) => node.reply(PING), { atBoot: true }).boot(boot)).toThrow(
    "isn't a message",
  );
});

test("a guard or action for one message doesn't type-check under another", () => {
  const { machine, action } = protocol<Ping | Vote, Logs>()({
    durable: { term: 0 },
    guards: { newer: (context, { term }: Vote) => term > context.term },
  });
  type On = NonNullable<Parameters<typeof machine>[0]["on"]>;
  const adopt = { actions: action((node, { term }: Vote) => node.assign({ term })) };
  expectTypeOf(adopt).toExtend<On["Vote"]>();
  expectTypeOf(adopt).not.toExtend<On["Ping"]>();
  expectTypeOf({ guard: "newer" } as const).toExtend<On["Vote"]>();
  expectTypeOf({ guard: "newer" } as const).not.toExtend<On["Ping"]>();
  expectTypeOf({ guard: "older" } as const).not.toExtend<On["Vote"]>();
});
