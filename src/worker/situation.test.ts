/** Tests the lab's explanation pane and metrics against runs of the CAP lesson whose outcomes are known. */
import { beforeEach, expect, test } from "vitest";
import { SECOND } from "../sim/time.ts";
import { scenario as agents } from "../lessons/agents/scenario.ts";
import { scenario as chainReplication } from "../lessons/chain-replication/scenario.ts";
import { scenario as gateway } from "../lessons/api-gateway/scenario.ts";
import { scenario } from "../lessons/cap/scenario.ts";
import { scenario as boxOffice } from "../lessons/client-server/scenario.ts";
import { scenario as spanner } from "../lessons/commit-wait/scenario.ts";
import { scenario as bank } from "../lessons/event-sourcing/scenario.ts";
import { scenario as shop } from "../lessons/microservices/scenario.ts";
import { scenario as saga } from "../lessons/saga/scenario.ts";
import type { FaultExplanation } from "../sdk/teaching/lab-guide.ts";
import { findExplanation } from "./messages/find-explanation.ts";
import { describeSituation } from "./messages/situation.ts";
import { needsHealing, nextSuggestion } from "./messages/suggestions.ts";
import { LabSession } from "./testing/lab-session.ts";

const SPLIT = "partition n1 n2 c1 | n3 n4 n5 c2";

let lab: LabSession;
beforeEach(async () => {
  lab = await LabSession.open(scenario);
  await lab.play(60 * SECOND);
});

test("a healthy minute doesn’t hide an outage, and an outage doesn’t outlast its repair", async () => {
  expect(lab.metrics[0]).toMatchObject({ value: 100, tone: "good" });
  await lab.act(`crash n3; ${SPLIT}`);
  expect(await lab.timeUntil(() => lab.metrics[0]!.value !== 100, 3 * SECOND)).toBeLessThan(
    1.5 * SECOND,
  );
  await lab.play(5 * SECOND);
  expect(lab.metrics.map(({ value }) => value)).toEqual([0, null, null]);
  expect(lab.situation().headline).toBe("c1 and c2 aren’t being served");
  await lab.act("heal; restart n3");
  await lab.play(7 * SECOND);
  expect(lab.metrics[0]!.value).toBe(100);
  expect(lab.situation()).toMatchObject({ outcome: "working", headline: "No faults right now" });
});

test("a client that hangs counts against the success rate before its request fails", async () => {
  await lab.act("hold all; client c1 read x");
  await lab.play(1.1 * SECOND);
  expect(lab.situation().headline).toMatch(/^c1 .*stuck waiting$/);
  expect(lab.metrics[0]!.value).toBeLessThan(100);
});

test.each([
  ["Visitors", "are", "have"],
  ["Tess", "is", "has"],
  ["Iris", "is", "has"],
  ["Wes", "is", "has"],
])("verbs agree with the name %s", async (name, is, has) => {
  lab = await LabSession.open({ ...scenario, names: { c1: name } });
  await lab.act("crash c2; hold all; client c1 read x");
  await lab.play(1.1 * SECOND);
  expect(lab.situation().headline).toBe(`c1 ${is} stuck waiting`);
  expect(lab.situation().facts.at(-1)).toContain(`c1 ${has} been waiting`);
  await lab.act("restart c2; crash c1; cut n1-c1");
  const { headline, facts } = lab.situation();
  expect([headline, ...facts].join(" ")).toMatch(new RegExp(`c1 ${is} down.* is cut`));
});

test("an explanation can name a rule that shares its ID with a parameter", async () => {
  lab = await LabSession.open(boxOffice);
  expect(lab.situation().why).not.toContain("waits forever");
  await lab.act("rule timeout off");
  expect(lab.situation().why).toMatch(/waits forever\.$/);
});

test("only the side without a majority is reported as unserved", async () => {
  await lab.act(SPLIT);
  await lab.play(6 * SECOND);
  const { headline, facts } = lab.situation();
  expect(headline).toBe("c1 isn’t being served");
  expect(facts[0]).toBe("n1, n2, and c1 can’t reach n3, n4, n5, or c2.");
});

test("“still working” waits for a request that began after the fault", async () => {
  await lab.act("crash n3");
  expect(lab.situation()).toMatchObject({ outcome: "waiting", headline: "n3 is down" });
  const waited = await lab.timeUntil(
    () => lab.situation().headline === "Still working",
    3 * SECOND,
  );
  // A request in CP mode takes two round trips of at least 160 ms each.
  expect(waited).toBeGreaterThan(0.32 * SECOND);
  expect(waited).toBeLessThan(2 * SECOND);
});

test("reads alone don’t count as “still working” while a fault blocks every write", async () => {
  lab = await LabSession.open(chainReplication);
  await lab.act("set workload off");
  await lab.play(3 * SECOND);
  await lab.act("cut n1-n2; client c2 read gate");
  await lab.play(SECOND);
  // The lesson's own alarm would replace the headline.
  expect(
    describeSituation(lab.run, lab.manifest, { ...lab.guide, alarms: [] }, "student"),
  ).toMatchObject({ outcome: "neutral", headline: "Reads still work" });
  expect(lab.situation().facts).toContain("No write sent in that time has succeeded yet.");
});

test.each(["crash n1", "crash n3", "cut n1-c1"])(
  "after %s, the text accounts for successes that began earlier",
  async (fault) => {
    await lab.act("set workload off");
    await lab.play(5 * SECOND);
    await lab.act("client c2 write x Oslo");
    await lab.play(SECOND / 10);
    await lab.act(fault);
    await lab.play(SECOND);
    expect(lab.run.nodes.get("c2")!.outcomes!.latest.text).toContain("Oslo");
    expect(lab.situation().facts).toContain("No request sent in that time has succeeded yet.");
    await lab.act(`client c${fault === "crash n3" ? 2 : 1} read x`);
    await lab.play(1.2 * SECOND);
    expect(lab.situation().facts.join(" ")).toMatch(
      /(no request has succeeded, apart from|one request has succeeded, plus) 1 that began earlier\./,
    );
  },
);

test("stale answers are never reported as working", async () => {
  await lab.act(`set mode AP; ${SPLIT}`);
  await lab.play(5 * SECOND);
  let staleMoments = 0;
  for (let i = 0; i < 40; i++) {
    await lab.play(SECOND / 2);
    if (lab.metrics[1]!.value === 0) continue;
    staleMoments++;
    expect(lab.situation().outcome).toBe("degraded");
  }
  expect(staleMoments).toBeGreaterThan(10);
});

test("rewinding shows the same text and metrics as the first pass", async () => {
  const snapshot = () => [lab.situation(), lab.metrics, nextSuggestion(lab.run, lab.guide)];
  const beforeFault = snapshot();
  await lab.play(SECOND);
  await lab.act(SPLIT);
  await lab.play(2 * SECOND);
  const duringFault = snapshot();
  expect(duringFault[2]).not.toBe(beforeFault[2]);
  await lab.play(10 * SECOND);
  await lab.play(-10 * SECOND);
  expect(snapshot()).toEqual(duringFault);
  await lab.play(-3 * SECOND);
  expect(snapshot()).toEqual(beforeFault);
});

test("a violated guarantee is still mentioned after it has left the window", async () => {
  const { opens, actions } = lab.manifest.records.find(({ rule }) => rule === "write-back")!;
  lab = await LabSession.open(scenario, ["scenario cap", ...opens, ...actions].join("\n"));
  const isViolated = () => lab.situation().headline === "A guarantee was violated";
  expect(await lab.timeUntil(isViolated, 30 * SECOND)).toBeLessThan(Infinity);
  await lab.play(20 * SECOND);
  expect(lab.situation().facts).toContain("“Linearizability” was violated earlier.");
  expect(lab.situation().outcome).not.toBe("working");
});

test("a request whose message is lost counts as stuck right away", async () => {
  await lab.act("set workload off");
  await lab.play(2 * SECOND);
  await lab.act("crash n1; client c1 read x");
  await lab.play(0.1 * SECOND);
  expect(lab.situation().headline).toBe("c1 is stuck waiting");
  expect(lab.metrics[0]!.value).toBeLessThan(100);
});

test("a client that is down isn’t reported as unserved", async () => {
  await lab.act("client c1 read x; crash c1");
  await lab.play(SECOND);
  expect(lab.situation().headline).not.toMatch(/c1.* served/);
});

test("a withdrawal that is refused for lack of money isn’t an outage", async () => {
  lab = await LabSession.open(bank);
  const facts: string[] = [];
  for (let second = 0; second < 30; second++) {
    await lab.play(SECOND);
    expect([100, null]).toContain(lab.metrics[0]!.value);
    facts.push(...lab.situation().facts);
  }
  expect(facts.join(" ")).toMatch(/doesn’t count \d that the system was right to refuse/);
  expect(lab.run.rows.notable.map(({ reason }) => reason)).toContain("not enough money");
});

test.each([
  ["set workload busy", /^No faults right now$/],
  ["clock r2 +50ms", /^Still working$/],
  ["clock r2 +2s", /^A clock is off by more than ε/],
])("clocks that are skewed by design aren’t a fault: %s", async (action, headline) => {
  lab = await LabSession.open(spanner);
  await lab.play(SECOND);
  await lab.act(action);
  await lab.play(8 * SECOND);
  expect(lab.situation().headline).toMatch(headline);
});

test("one client’s reads don’t make a system look fine while the other’s router is down", async () => {
  lab = await LabSession.open(spanner);
  await lab.act("set workload off; crash r1; client c2 read rent");
  await lab.play(SECOND);
  expect(lab.situation().headline).toBe("Some requests can’t get through");
});

function applies(conditions: Omit<FaultExplanation, "text">): boolean {
  const explanations = [{ ...conditions, text: { five: "", student: "" } }];
  return findExplanation({ explanations }, lab.run, lab.manifest.nodes, []) !== undefined;
}

test.each([
  [{ fault: "crash" }, "crash c1", "pause n1"],
  [{ noMajority: "replica" }, "crash n1; crash n2; crash c1", "crash n3"],
  [{ cut: ["replica", "replica"] }, "cut c1-n1", SPLIT],
  [{ cut: ["client", "replica"] }, "cut n1-n2", "cut n1>c1"],
] as const)("an explanation for %j ignores “%s,” but not “%s”", async (conditions, miss, hit) => {
  await lab.act(miss);
  expect(applies(conditions)).toBe(false);
  await lab.act(hit);
  expect(applies(conditions)).toBe(true);
});

test("an explanation can depend on a metric value", () => {
  const { id, value } = lab.run.metricValues.find((metric) => metric.value !== null)!;
  expect(applies({ metric: { id, atLeast: value!, atMost: value! } })).toBe(true);
  expect(applies({ metric: { id, atLeast: value! + 1 } })).toBe(false);
  expect(applies({ metric: { id, atMost: value! - 1 } })).toBe(false);
  expect(applies({ metric: { id: "missing", atMost: 0 } })).toBe(false);
});

test("the evidence is about the client in the headline", async () => {
  const session = await LabSession.open(saga);
  await session.play(4 * SECOND);
  await session.act("crash o1");
  await session.play(2 * SECOND);
  const { headline, facts } = session.situation();
  expect(headline).toBe("c1 is stuck waiting");
  expect(facts.at(-1)).toContain("c1");
});

test("a saga that fails without compensation isn’t said to have had no effect", async () => {
  const session = await LabSession.open(saga);
  await session.act("rule compensate off; crash car");
  await session.play(10 * SECOND);
  const failure = session.run.rows.all.findLast(({ outcome }) => outcome === "fail")!;
  expect(failure.expert).not.toContain("no effect");
});

test("a suggestion stays until all of its steps are done, in order", async () => {
  const suggestions = [{ done: "set mode AP then crash", text: { five: "", student: "" } }];
  await lab.act("crash n1; set mode AP");
  expect(nextSuggestion(lab.run, { suggestions })).toBe(0);
  await lab.act("crash n2");
  expect(nextSuggestion(lab.run, { suggestions })).toBe(1);
});

test("the first suggestion asks for a repair if the learner broke something else", async () => {
  lab = await LabSession.open(gateway);
  const asks = () => needsHealing(lab.guide.suggestions[0]!, lab.run, lab.guide);
  expect(asks()).toBe(false);
  await lab.act("crash Gateway");
  expect(asks()).toBe(true);
  await lab.act("restart Gateway; crash Tickets");
  expect(asks()).toBe(false);
});

test("a request to several nodes isn’t stuck because one copy was lost", async () => {
  lab = await LabSession.open(agents);
  await lab.play(5 * SECOND);
  await lab.act("crash Ace");
  await lab.play(3.3 * SECOND);
  expect(lab.run.nodes.get("c1")!.waitingSince).toHaveLength(1);
  expect(lab.situation().headline).not.toContain("stuck");
});

test("a child reads a rule’s name and a failed request in the story’s words", async () => {
  const session = await LabSession.open(saga);
  await session.act("rule compensate off; crash flight");
  await session.play(10 * SECOND);
  const text = session.situation("five").facts.join(" ");
  expect(text.match(/“.*?”/g)).toEqual(["“canceling”"]);
});

const JARGON = /fault|request|served|failed|succeed|guarantee|violated|linearizab| = |\b[xy]\b/i;

test.each([
  "heal",
  "crash n1",
  SPLIT,
  `set mode AP; ${SPLIT}`,
  `crash n3; ${SPLIT}`,
  "hold all; client c1 read x",
])("a child's headline, facts, and captions have no jargon after “%s”", async (script) => {
  await lab.act(script);
  for (let i = 0; i < 12; i++) {
    await lab.play(0.5 * SECOND);
    const { headline, facts } = lab.situation("five");
    expect([headline, ...facts].join(" ")).not.toMatch(JARGON);
  }
  for (const { eli5 } of lab.run.rows.notable) expect(eli5).not.toMatch(JARGON);
});

test("cutting off an attacker isn't an outage", async () => {
  lab = await LabSession.open(gateway);
  await lab.act("cut eve-g1; client eve request films");
  const isAboutEve = () => lab.situation().headline.startsWith("eve ");
  expect(await lab.timeUntil(isAboutEve, 10 * SECOND)).toBe(Infinity);
});

test("fallback answers count as working, but degraded", async () => {
  lab = await LabSession.open(shop);
  await lab.act("partition stock shop | pay recs");
  await lab.play(9 * SECOND);
  await lab.act("heal");
  const isDegraded = () => lab.situation().headline === "Working, but degraded";
  expect(await lab.timeUntil(isDegraded, 15 * SECOND)).toBeLessThan(Infinity);
});

test("a service with a plural name takes a singular verb", async () => {
  const store = await LabSession.open(shop);
  await store.act("crash pay");
  const { headline, facts } = store.situation();
  expect([headline, ...facts].join(" ")).toContain("pay is down");
});
