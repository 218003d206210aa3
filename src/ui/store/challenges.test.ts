import { describe, expect, test } from "vitest";
import { createStore } from "zustand/vanilla";
import type { AttemptStatus } from "../../worker/messages/frame.ts";
import type { SearchRecord } from "../../worker/messages/manifest.ts";
import type { AttemptTarget } from "../../worker/messages/index.ts";
import { Challenges, type ChallengeDependencies } from "./challenges.ts";
import type { Done } from "./progress.ts";
import { initialNavigation, type NavigationSlice } from "./slices/navigation.ts";

const records: readonly SearchRecord[] = [
  {
    rule: "quorum",
    breaks: "safety",
    opens: ["seed 3", "rule quorum off"],
    actions: ["at 1s crash n1"],
  },
  { rule: "retry", breaks: "safety", opens: ["rule retry off"], actions: [] },
];

/** A fake lab whose worker replies are controlled by the test. */
class FakeLab {
  readonly opened: string[] = [];
  readonly followed: (AttemptTarget | null)[] = [];
  readonly done: Done[] = [];
  playing = false;
  /** Sends the attempt's status to the page. */
  sendStatus: (status: AttemptStatus) => void = () => expect.unreachable();
  readonly page = createStore<Record<string, unknown>>(() => ({
    lesson: "nowhere",
    ...initialNavigation(),
    manifest: { records },
    opened: 1,
    attempt: null,
  }));
  readonly attempts = {
    onFollowed: (callback: (status: AttemptStatus) => void): void => {
      this.sendStatus = callback;
    },
    follow: async (what: AttemptTarget | null): Promise<null> => {
      this.followed.push(what);
      return null;
    },
  };
  readonly loader = {
    open: async ({ script }: { readonly script: string }): Promise<null> => {
      this.opened.push(script);
      this.page.setState({ opened: Number(this.page.getState()["opened"]) + 1 });
      return null;
    },
  };
  readonly playbackControls = {
    play: (): void => {
      this.playing = true;
    },
  };
  readonly notifications = { toast(): void {} };
  readonly panels = { showCanvas(): void {} };
  readonly challenges = new Challenges(this as unknown as ChallengeDependencies, {
    done: (entry) => this.done.push(entry),
    has: (_, what, id) => this.done.some((entry) => entry.what === what && entry.id === id),
  });
}

const follows: AttemptTarget = { type: "record", rule: "quorum" };

const status = (unfit: string | null, actions: number): AttemptStatus => ({
  type: "record",
  unfit,
  actions,
  forbidden: null,
  met: { actions, at: 0 },
  rejected: false,
  hint: null,
});

describe("a challenge", () => {
  test("starts from the search's setup, and plays the search's solution on request", async () => {
    const bench = new FakeLab();
    await bench.challenges.begin("quorum");
    expect(bench.opened).toEqual(["scenario nowhere\nseed 3\nrule quorum off\n"]);
    expect(bench.followed).toEqual([follows]);
    await bench.challenges.showRecord("quorum");
    expect(bench.opened.at(-1)).toBe("scenario nowhere\nseed 3\nrule quorum off\nat 1s crash n1\n");
    expect(bench.page.getState()["attempt"]).toBeNull();
    expect(bench.playing).toBe(true);
  });

  test("counts only valid attempts, and awards a star for matching the search's action count", async () => {
    const bench = new FakeLab();
    await bench.challenges.begin("quorum");
    bench.sendStatus(status("it begins with seed 4", 1));
    bench.sendStatus(status(null, 0));
    expect(bench.done).toEqual([]);
    bench.sendStatus(status(null, 2));
    bench.sendStatus(status(null, 1));
    const entry = { lesson: "nowhere", what: "challenge", id: "without-quorum" };
    expect(bench.done).toEqual([
      { ...entry, stars: 0 },
      { ...entry, stars: 1 },
    ]);
  });

  test.each([
    ["was shown", (bench: FakeLab) => bench.challenges.showRecord("quorum")],
    ["came in a link", (bench: FakeLab) => bench.challenges.gradeOpenRun("quorum")],
    [
      "was opened during the attempt",
      async (bench: FakeLab) => {
        await bench.challenges.begin("quorum");
        await bench.loader.open({ script: "the search's result" });
      },
    ],
  ])("gives no star for a solution that %s, or for repeating it", async (_, show) => {
    const bench = new FakeLab();
    await show(bench);
    bench.sendStatus(status(null, 1));
    await bench.challenges.begin("quorum");
    bench.sendStatus(status(null, 1));
    expect(bench.done.map(({ what, stars }) => [what, stars])).toEqual([
      ["revealed", undefined],
      ["challenge", 0],
    ]);
  });

  test("doesn't start from a link if the invariant is violated without any action", async () => {
    const bench = new FakeLab();
    await bench.challenges.gradeOpenRun("retry");
    expect(bench.page.getState()["attempt"]).toBeNull();
  });

  test("continues in another run of its lesson, and ends in another lesson or in the scenes", async () => {
    const inScenes: Partial<NavigationSlice> = {
      route: { type: "scenes", lesson: "nowhere", at: null },
    };
    for (const elsewhere of [{ lesson: "other" }, inScenes]) {
      const bench = new FakeLab();
      await bench.challenges.gradeOpenRun("quorum");
      bench.page.setState({ opened: 9 });
      expect(bench.followed).toEqual([follows, follows]);
      bench.page.setState(elsewhere);
      expect(bench.page.getState()["attempt"]).toBeNull();
    }
  });
});
