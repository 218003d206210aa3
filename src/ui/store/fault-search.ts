/** “Find a way to break my design”: runs the fault search on the open design and plays what it finds. */
import { createStore } from "zustand/vanilla";
import type { Goal } from "../../sandbox/content/goals.ts";
import {
  findFaults,
  type FaultSearchProgress,
  type FaultSearchResult,
  type Outcome,
  type Problem,
} from "../../worker/messages/fault-search.ts";
import { getDesigns } from "./designs.ts";
import { subjectOf, type Subject } from "./fault-search-subject.ts";
import { startSearchers } from "./fault-searchers.ts";
import type { Lab } from "./lab.ts";
import { errorText } from "./rejection.ts";

/** How long before the first fault playback starts, in simulated µs. */
const LEAD_IN = 1_000_000;

export interface FaultSearchState {
  /** The goals that apply to the open design. */
  readonly goals: readonly Goal[];
  /** The labels of the goals that the user has turned off. */
  readonly ignored: readonly string[];
  /** The goals of the latest search. */
  readonly sought: readonly Goal[];
  readonly isSearching: boolean;
  /** It's null while the search runs the design without faults. */
  readonly progress: FaultSearchProgress | null;
  readonly result: FaultSearchResult | null;
  /** The weaknesses that have been found in this version of the design, including the result's. */
  readonly known: Problem["known"];
  /** Whether the design has changed since the result was found. */
  readonly isOutdated: boolean;
  /** Says why the latest search ended without a result. */
  readonly notice: string | null;
}

const IDLE = { progress: null, result: null, known: [], isOutdated: false, notice: null } as const;

type FaultSearchActions = ReturnType<typeof createFaultSearch>;

const instances = new WeakMap<Lab, FaultSearchActions>();

export function getFaultSearch(lab: Lab): FaultSearchActions {
  if (!instances.has(lab)) instances.set(lab, createFaultSearch(lab));
  return instances.get(lab)!;
}

function createFaultSearch(lab: Lab) {
  const { page, playbackControls } = lab;
  const designs = getDesigns(lab);
  const state = createStore<FaultSearchState>(() => ({
    ...IDLE,
    goals: [],
    sought: [],
    ignored: [],
    isSearching: false,
  }));
  /** The runs that found nothing, which the next search of the same design and goals doesn't repeat. */
  let cleared = new Map<string, Outcome>();
  /** The version of the design that was searched last. */
  let searched: string | null = null;
  let running: AbortController | null = null;

  const subject = (): Subject => {
    const { seed, designSource } = page.getState();
    return subjectOf(designs.current(), seed, designSource);
  };
  /** Moving a component doesn't change how the design behaves. */
  const versionOf = ({ script }: Subject): string => script.replaceAll(/^place .*\n/gm, "");

  /** Ends the search without a result. */
  function abandon(notice: string | null): void {
    running?.abort();
    running = null;
    state.setState({ isSearching: false, notice });
  }

  function followDesign(): void {
    if (!page.getState().manifest?.design) return;
    const now = subject();
    const isOutdated = versionOf(now) !== searched;
    if (isOutdated && running) abandon("The design changed, so the search stopped.");
    state.setState({ goals: now.goals, isOutdated });
  }

  followDesign();
  page.subscribe((now, before) => {
    if (running && (now.route.type !== "lesson" || !now.manifest?.design)) abandon(null);
    if (now.designSource?.id !== before.designSource?.id) {
      abandon(null);
      state.setState({ ...IDLE, ignored: [] });
    }
    // The timer lets a run that is being opened arrive completely.
    if (
      now.manifest !== before.manifest ||
      now.designSource !== before.designSource ||
      now.seed !== before.seed
    )
      setTimeout(followDesign);
  });

  /** Searches the open design. If it hasn't changed since the last search, this looks for another weakness. */
  async function start(): Promise<void> {
    const now = subject();
    const { ignored, known: before } = state.getState();
    const goals = now.goals.filter(({ label }) => !ignored.includes(label));
    if (running || goals.length === 0) return;
    if (!designs.current().components.some(({ kind }) => kind === "users"))
      return abandon("There’s nothing to break yet. Add users, and wire them to a service.");
    const isSame = versionOf(now) === searched;
    if (!isSame) cleared = new Map();
    searched = versionOf(now);
    const known = isSame ? before : [];
    const controller = (running = new AbortController());
    const { signal } = controller;
    state.setState({ ...IDLE, known, sought: goals, isSearching: true });
    try {
      const problem = { ...now, goals, known, maxFaults: 3 };
      const result = await findFaults(startSearchers(problem, lab.searchers.cores, signal), {
        signal,
        cleared,
        onProgress: (progress) => signal.aborted || state.setState({ progress }),
      });
      if (running !== controller) return;
      abandon(null);
      const found = result.finding?.faults.length ? [result.finding.weakness] : [];
      state.setState({ result, known: [...known, ...found] });
      if (found.length > 0) await play();
    } catch (error) {
      if (running === controller) abandon(`The search stopped working (${errorText(error)}).`);
    }
  }

  /** Opens the result's run and plays it from just before the first fault or violation. It pauses where the goals were measured. */
  async function play(): Promise<void> {
    const finding = state.getState().result?.finding;
    if (!finding) return;
    const isTimed = (line: string): boolean => line.startsWith("at ");
    // The result's own header would undo any moves since the search.
    const script = (): string =>
      [
        ...subject()
          .script.split("\n")
          .filter((line) => !isTimed(line)),
        ...finding.script.split("\n").filter(isTimed),
      ].join("\n");
    await lab.openings.track(async () => {
      if (await designs.showRun(script, "breaking the design")) return;
      playbackControls.pause();
      const { at } = finding.faults[0] ?? finding.violations[0];
      await playbackControls.seek((at ?? 0) - LEAD_IN);
      const { reducedMotion, speed } = page.getState();
      if (!reducedMotion) void playbackControls.playTo(subject().until, speed);
    });
  }

  /** Leaves out exactly these goals, given by their labels. */
  function ignore(ignored: readonly string[]): void {
    cleared = new Map();
    state.setState({ ignored });
  }

  return {
    state,
    start,
    play,
    ignore,
    /** Ends the search and reports what it had tried. */
    stop: (): void => running?.abort(),
    /** Closes the result and forgets the weaknesses that were found. */
    dismiss: (): void => state.setState(IDLE),
  };
}
