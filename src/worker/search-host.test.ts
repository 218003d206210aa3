import { describe, expect, test } from "vitest";
import type { LessonScenario } from "../sdk/lesson-scenario.ts";
import { neutralFaultBudget } from "../search/fault-budget.ts";
import { scenario as election } from "../lessons/raft-election/scenario.ts";
import type { SearchCall, SearchReply } from "./messages/searching.ts";
import type { Library } from "./host.ts";
import { Host } from "./host.ts";
import { runSearch, defaultBudget, type Runner } from "./search-host.ts";

const library: Library = {
  ids: ["raft-election"],
  load: (id) => Promise.resolve<LessonScenario | null>(id === "raft-election" ? election : null),
};

type SearchMessage = Extract<SearchCall, { type: "search" }>;

const searchMessage = (more: Partial<SearchMessage> = {}): SearchMessage => ({
  type: "search",
  script: "scenario raft-election\nseed 1\nrule one-vote-per-term off\n",
  from: 0,
  allowance: neutralFaultBudget(election),
  method: "walks",
  seed: 1,
  share: { index: 0, of: 1 },
  ...more,
});

/** Returns a fake runner that stops the search after `slices` time slices. Its clock advances each time it's read. */
function runner(slices = Number.POSITIVE_INFINITY): Runner {
  let now = 0;
  let left = slices;
  return {
    now: () => (now += 5),
    yieldToEventLoop: () => {
      left -= 1;
      return Promise.resolve();
    },
    stopped: () => left <= 0,
  };
}

async function search(request: SearchMessage, by: Runner = runner()): Promise<SearchReply[]> {
  const replies: SearchReply[] = [];
  await runSearch(request, library, by, (reply) => replies.push(reply));
  return replies;
}

describe("a search in a worker", () => {
  test("describes the counterexample, and its script reproduces the violation", async () => {
    const last = (await search(searchMessage())).at(-1)!;
    if (last.type !== "found") throw new Error(JSON.stringify(last));
    const { script, story, monitor, at } = last.found;
    expect(monitor).toBe("election-safety");
    expect(story.steps.at(-1)).toMatchObject({ type: "break", at });
    const host = new Host(library, () => () => false);
    const opened = await host.answer({ type: "open", script });
    if (opened.type !== "opened") throw new Error(JSON.stringify(opened));
    expect(opened.notice).toBeNull();
    expect(opened.frame.verdicts?.find(({ id }) => id === monitor)?.result.verdict).toBe(
      "violated",
    );
  });

  test("finds the same result for a seed, regardless of time slicing", async () => {
    const one = (await search(searchMessage({ seed: 3 }))).at(-1);
    let now = 0;
    const fastClock: Runner = { ...runner(), now: () => (now += 1_000) };
    expect((await search(searchMessage({ seed: 3 }), fastClock)).at(-1)).toEqual(one);
  });

  test("reports what it explored when it's stopped early", async () => {
    const script = "scenario raft-election\nseed 1\n";
    const replies = await search(searchMessage({ script }), runner(3));
    const last = replies.at(-1)!;
    if (last.type !== "nothing") throw new Error(JSON.stringify(last));
    expect(last.explored.runs).toBeGreaterThan(0);
    expect(last.explored.complete).toBe(false);
  });

  test("rejects an invalid request with a message", async () => {
    const why = async (more: Partial<SearchMessage>): Promise<string> => {
      const replies = await search(searchMessage(more));
      expect(replies).toHaveLength(1);
      return replies[0]!.type === "refused" ? replies[0]!.why : "";
    };
    expect(await why({ script: "scenario raft-elektion\nseed 1\n" })).toContain("raft-election");
    expect(await why({ script: "scenario raft-election\nrule pre-vot off\n" })).toContain(
      "pre-vote",
    );
    expect(await why({ allowance: { ...neutralFaultBudget(election), cuts: -1 } })).toContain(
      "cuts",
    );
  });

  test("derives the default fault budget from the lesson’s fault model", async () => {
    expect(await defaultBudget("scenario raft-election\n", library)).toEqual({
      type: "usual",
      allowance: neutralFaultBudget(election),
    });
    expect((await defaultBudget("scenario nowhere\n", library)).type).toBe("refused");
  });
});
