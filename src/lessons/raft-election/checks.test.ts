import { expect, test } from "vitest";
import { play, resultOf } from "../testing/play.ts";
import { scenario } from "./scenario.ts";

const progressAfter = (script: string, seconds: number) =>
  resultOf(play(scenario, script, seconds), "clients-served");

const N1_LEADS = "at 0s fire n1 electionTimeout";

test.each([4, 9])("%i servers survive the loss of a minority, but not of one more", (size) => {
  const crash = (count: number) =>
    [
      `set servers ${size}`,
      ...Array.from({ length: count }, (_, i) => `at 2s crash n${i + 1}`),
    ].join("; ");
  const minority = (size - 1) >> 1;
  const { world } = play(scenario, crash(minority), 30);
  expect(world.results.at(-1)!.verdict).toBe("holds");
  expect(world.activity.success).toBeGreaterThan(world.time - 8_000_000);
  expect(progressAfter(crash(minority + 1), 5).reason).toContain(
    `can’t reach ${size - minority} healthy`,
  );
});

test("nine servers split three ways elect no leader", () => {
  const { world } = play(
    scenario,
    "set servers 9; at 3s partition n1 n2 n3 c1 | n4 n5 n6 | n7 n8 n9",
    12,
  );
  expect(world.nodes.filter(({ stateName }) => stateName === "leader")).toEqual([]);
  expect(world.results.at(-1)!.verdict).toBe("not-checked");
});

test("a client that can reach only followers isn't reported as served", () => {
  const { verdict, expert } = progressAfter(`${N1_LEADS}; at 3s cut c1-n1`, 45);
  expect(verdict).toBe("not-checked");
  expect(expert).toMatch(/c1 hasn’t been served.*c1 can’t reach the leader/);
});

test("a leader that receives nothing starves the client only without CheckQuorum", () => {
  const deaf = [N1_LEADS, ...["n2", "n3", "n4", "n5", "c1"].map((id) => `at 3s cut ${id}>n1`)].join(
    "; ",
  );
  expect(progressAfter(deaf, 45).verdict).toBe("holds");
  expect(progressAfter(`rule check-quorum off; ${deaf}`, 45).verdict).toBe("violated");
});

test.each(["pause n1", "slow n1 50ms"])("the leader's quorum isn't checked after “%s”", (fault) => {
  const run = play(scenario, `${N1_LEADS}; at 3s ${fault}`, 3.5);
  expect(resultOf(run, "leader-has-quorum").verdict).toBe("not-checked");
});

test("progress isn't claimed when the election timeout is shorter than the heartbeat interval", () => {
  expect(progressAfter("set election-timeout 150ms", 5).reason).toContain("heartbeat interval");
});
