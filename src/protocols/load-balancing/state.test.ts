/** Drives the balancer directly, to test orderings that a simulated run would reach only by coincidence. */
import { expect, test } from "vitest";
import { contextOf, SECOND, type Boot } from "#sdk";
import { balancerNode } from "./balancer.ts";
import type { BalancerContext } from "./state.ts";

const boot: Boot = {
  id: "lb",
  peers: [],
  members: { server: ["s1", "s2"], client: ["c1"] },
  disk: {},
  settings: { parameters: { algorithm: "round-robin" }, rules: {} },
  config: { interval: SECOND, fall: 2, rise: 2, timeout: 15, weighed: "s1" },
  now: 0,
  monotonic: 0,
  random: 1,
};

const STEP_INPUT = { now: 0, monotonic: 0, random: 1 };

/** Boots a balancer. Its methods deliver one event each, and return what the balancer sent and logged. */
function startBalancer() {
  const started = balancerNode.boot(boot);
  const [healthTimer] = started.effects.flatMap(({ type, params }) =>
    type === "setTimer" ? [params.event] : [],
  );
  let { state } = started;
  const context = () => contextOf<BalancerContext>({ state })!;

  function handle(event: { readonly type: string; readonly [field: string]: unknown }) {
    const step = balancerNode.react(state, { ...event, ...STEP_INPUT });
    state = step.state;
    return {
      sends: step.effects.flatMap(({ type, params }) => (type === "send" ? [params] : [])),
      notes: step.effects.flatMap(({ type, params }) => (type === "log" ? [params] : [])),
    };
  }

  return {
    context,
    check: () => handle(healthTimer!),
    request: () => handle({ type: "Request", from: "c1", id: "c1.1", attempt: 1 }),
    respond: (from: string, attempt: number) =>
      handle({ type: "Response", from, id: "c1.1", attempt }),
    alive: (from: string, start: number) =>
      handle({ type: "Alive", from, round: context().round, start }),
  };
}

/** Returns a balancer whose only request is at s1, which is about to miss its second probe in a row. */
function withFailingServer() {
  const balancer = startBalancer();
  balancer.alive("s1", 1);
  balancer.alive("s2", 1);
  balancer.request();
  expect(balancer.context().requests).toMatchObject([{ server: "s1", round: 1 }]);
  balancer.check();
  balancer.alive("s2", 1);
  balancer.check();
  balancer.alive("s2", 1);
  return balancer;
}

test("probes are sent before the same round's resent requests, so a restart between them is detected", () => {
  const balancer = withFailingServer();
  const { sends, notes } = balancer.check();
  expect(notes).toMatchObject([{ name: "taken-out", data: { servers: "s1", moved: 1 } }]);
  expect(sends.map(({ to, message }) => [to, message.type])).toEqual([
    ["s1", "Probe"],
    ["s2", "Probe"],
    ["s2", "Request"],
  ]);
  // A restart reported in the answer to this probe can't have lost the request, which was sent after the probe.
  expect(balancer.alive("s2", 2).sends).toEqual([]);
});

test("the first response is forwarded, whichever server sends it", () => {
  const balancer = withFailingServer();
  balancer.check();
  expect(balancer.context().requests).toMatchObject([{ server: "s2", attempt: 2 }]);
  expect(balancer.respond("s1", 1).sends).toMatchObject([{ to: "c1" }]);
  const second = balancer.respond("s2", 2);
  expect(second.sends).toEqual([]);
  expect(second.notes).toMatchObject([{ name: "answered-twice" }]);
});
