import { describe, expect, test } from "vitest";
import { createStore } from "zustand/vanilla";
import type { AttemptStatus } from "../../worker/messages/frame.ts";
import type { SearchRecord } from "../../worker/messages/manifest.ts";
import type { Follow } from "../../worker/messages/index.ts";
import { Challenges, type ChallengeDependencies } from "./challenges.ts";
import type { Done } from "./progress.ts";

const records: readonly SearchRecord[] = [
  {
    rule: "quorum",
    breaks: "safety",
    opens: ["seed 3", "rule quorum off"],
    actions: ["at 1s crash n1"],
  },
  { rule: "retry", breaks: "safety", opens: ["rule retry off"], actions: [] },
];

/** A page with a worker that says what the test wants. */
class Bench {
  readonly opened: string[] = [];
  readonly followed: (Follow | null)[] = [];
  readonly done: Done[] = [];
  playing = false;
  /** Tells the page how the attempt stands. */
  sendStanding: (standing: AttemptStatus) => void = () => expect.unreachable();
  readonly page = createStore<Record<string, unknown>>(() => ({
    lesson: "nowhere",
    place: { type: "lesson" },
    manifest: { records },
    opened: 1,
    attempt: null,
  }));
  readonly attempts = {
    onFollowed: (callback: (standing: AttemptStatus) => void): void => {
      this.sendStanding = callback;
    },
    follow: async (what: Follow | null): Promise<null> => {
      this.followed.push(what);
      return null;
    },
  };
  readonly opening = {
    open: async ({ script }: { readonly script: string }): Promise<null> => {
      this.opened.push(script);
      this.page.setState({ opened: Number(this.page.getState()["opened"]) + 1 });
      return null;
    },
  };
  readonly transport = {
    play: (): void => {
      this.playing = true;
    },
  };
  readonly notifications = { toast(): void {} };
  readonly panels = { showStage(): void {} };
  readonly challenges = new Challenges(this as unknown as ChallengeDependencies, {
    done: (entry) => this.done.push(entry),
  });
}

const follows: Follow = { type: "record", rule: "quorum" };

describe("a challenge", () => {
  test("begins as the record does, and shows the record on demand", async () => {
    const bench = new Bench();
    await bench.challenges.begin("quorum");
    expect(bench.opened).toEqual(["scenario nowhere\nseed 3\nrule quorum off\n"]);
    expect(bench.followed).toEqual([follows]);
    await bench.challenges.showRecord("quorum");
    expect(bench.opened.at(-1)).toBe("scenario nowhere\nseed 3\nrule quorum off\nat 1s crash n1\n");
    expect(bench.page.getState()["attempt"]).toBeNull();
    expect(bench.playing).toBe(true);
  });

  test("counts as done only where its run is an attempt at it; a star is for as few actions as the search's", async () => {
    const bench = new Bench();
    const standing = (unfit: string | null, actions: number): AttemptStatus => ({
      type: "record",
      unfit,
      actions,
      forbidden: null,
      met: { actions },
    });
    await bench.challenges.begin("quorum");
    bench.sendStanding(standing("it begins with seed 4", 1));
    bench.sendStanding(standing(null, 0));
    expect(bench.done).toEqual([]);
    bench.sendStanding(standing(null, 2));
    bench.sendStanding(standing(null, 1));
    const entry = { lesson: "nowhere", what: "challenge", id: "without-quorum" };
    expect(bench.done).toEqual([
      { ...entry, stars: 0 },
      { ...entry, stars: 1 },
    ]);
  });

  test("is not opened by a link where the promise breaks by itself", async () => {
    const bench = new Bench();
    await bench.challenges.checker("retry");
    expect(bench.page.getState()["attempt"]).toBeNull();
  });

  test("goes on in another run of its lesson, and ends with another lesson or in the scenes", async () => {
    for (const elsewhere of [{ lesson: "other" }, { place: { type: "scenes" } }]) {
      const bench = new Bench();
      await bench.challenges.checker("quorum");
      bench.page.setState({ opened: 9 });
      expect(bench.followed).toEqual([follows, follows]);
      bench.page.setState(elsewhere);
      expect(bench.page.getState()["attempt"]).toBeNull();
    }
  });
});
