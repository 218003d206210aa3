/** Opens, edits, saves, runs, and tests the Workshop's programs. It loads with the Workshop. */
import { createStore } from "zustand/vanilla";
import {
  checkProgram,
  formatProgram,
  problemIn,
  programOf,
  type Program,
} from "../../../worker/messages/program.ts";
import type { TestFailure } from "../../../workshop/options/results.ts";
import { challengeWithId } from "../../../workshop/challenges/challenges.ts";
import { starterOf } from "../../../workshop/challenges/starters.ts";
import { settingLines } from "../../../workshop/options/options.ts";
import { allowProgram } from "../guest-workers.ts";
import type { Lab } from "../lab.ts";
import { unpack } from "../link.ts";
import type { OpenableScript } from "../load-run.ts";
import { errorText, type Rejection } from "../rejection.ts";
import { challengeIn, isWorkshop, linkToWorkshop, WORKSHOP, type Address } from "../routes.ts";
import { followRun } from "./follow-run.ts";
import { readSettings, settingsIn, watchedOptions, type FreePlaySettings } from "./free-play.ts";
import { castOf, momentsOf, type Moment } from "./moments.ts";
import { runTests } from "./run-tests.ts";
import {
  isSameProgram,
  isReplacedBy,
  savedProgram,
  saveProgram,
  type ProgramHome,
  type SavedProgram,
} from "./saved-programs.ts";
import { reveal, type WorkshopState } from "./state.ts";
import { repeatWhileLost } from "../lost-files.ts";

const REPLACED =
  "Another tab has saved different code for this task. To get this version back after a reload, open My code.";
const NOT_SAVED =
  "This browser’s storage is full or blocked, so your code isn’t being saved. Use Download or Share to keep it.";
const NO_RUN = { refusal: null, failure: null, output: [], sent: null, revealed: null } as const;

export type Workshop = ReturnType<typeof createWorkshop>;

const instances = new WeakMap<Lab, Workshop>();

export function getWorkshop(lab: Lab): Workshop {
  if (!instances.has(lab)) instances.set(lab, createWorkshop(lab));
  return instances.get(lab)!;
}

function ownProgram(challenge: string | null): SavedProgram {
  const saved = savedProgram({ challenge, isShared: false });
  return saved ?? { program: starterOf(challenge), settings: readSettings(null) };
}

function stateFor(home: ProgramHome, saved: SavedProgram): WorkshopState {
  return {
    ...home,
    ...saved,
    ...NO_RUN,
    file: saved.program.main,
    view: home.challenge === null ? "run" : "task",
    awaitsClick: false,
    ran: null,
    moments: [],
    report: null,
  };
}

function linkTo({ challenge, isShared }: ProgramHome): string {
  return linkToWorkshop(challenge) + (isShared ? "?copy=1" : "");
}

function createWorkshop(lab: Lab) {
  const { page, playback } = lab;
  const first = challengeWithId(challengeIn(page.getState().route))?.id ?? null;
  const store = createStore(() =>
    stateFor({ challenge: first, isShared: false }, ownProgram(first)),
  );
  /** The script that came with the shared code. It plays when the user first runs that code. */
  let shared: string | null = null;
  /** The script's opening lines, if the user has changed the seed or a setting under “More tools.” */
  let setup: string | null = null;
  let testing = new AbortController();
  /** Increases with every run, so that a late reply to an earlier one can be ignored. */
  let latest = 0;
  let hasWarned = false;

  followRun(lab, store);
  store.subscribe(({ failure }, before) => {
    if (before.failure && !failure) page.setState({ cast: null });
  });
  page.subscribe(({ route }, before) => {
    if (route !== before.route) cancelTests();
  });

  /** Returns the script that runs the code in the editor from the beginning. */
  function script(): string {
    const { challenge, settings, program } = store.getState();
    const options = watchedOptions(challengeWithId(challenge), settings);
    const start = setup ?? `scenario ${WORKSHOP}\nseed 1\n${settingLines(options)}`;
    return `${start.trimEnd()}\n${formatProgram(program)}`;
  }

  /** Puts a script on the canvas. Only the user's own code and the user's clicks may lead here. */
  async function play(program: Program, what: OpenableScript): Promise<Rejection | null> {
    const generation = ++latest;
    store.setState({ ...NO_RUN, ran: program, awaitsClick: false });
    page.setState({ selected: null, pointed: null });
    playback.send({ type: "OPEN" });
    const why = checkProgram(program);
    if (why === null) allowProgram(program);
    const isWanted = (): boolean => generation === latest && page.getState().lesson === WORKSHOP;
    const open = (): Promise<Rejection | null> => {
      playback.send({ type: "OPEN" });
      return lab.loader.open({ ...what, quiet: true });
    };
    const rejection =
      why === null
        ? await repeatWhileLost(open, isWanted, (lost) =>
            playback.send({ type: "FAIL", why: lost }),
          )
        : { why, line: 0 };
    if (!isWanted()) return rejection;
    if (rejection) {
      const refusal = problemIn(rejection.why);
      playback.send({ type: "REFUSED", why: rejection.why });
      store.setState({ refusal, output: [] });
      if (refusal.at) reveal(store, refusal.at);
      return rejection;
    }
    const { reducedMotion, presenter, route } = page.getState();
    const isAtStart = lab.live.getState().time === 0;
    if (route.type === "lesson" && (what.plays ?? (isAtStart && !reducedMotion && !presenter)))
      lab.playbackControls.play();
    return null;
  }

  /** Runs the code in the editor. */
  function run(): Promise<Rejection | null> {
    const { program } = store.getState();
    const linked = shared;
    shared = null;
    return play(program, { script: linked ?? script() });
  }

  function cancelTests(): void {
    testing.abort();
    const { report } = store.getState();
    if (report?.progress)
      store.setState({ report: { ...report, progress: null, interruption: "Canceled." } });
  }

  /** Opens a failing run at its cause: a lost message, or else the first fault, or else the failure itself. */
  async function showFailure(program: Program, failure: TestFailure): Promise<void> {
    const opening = play(program, { script: failure.script, plays: false });
    const generation = latest;
    if ((await opening) || generation !== latest) return;
    const ended = lab.live.getState();
    const moments = momentsOf(ended, failure);
    page.setState({ cast: castOf(ended, page.getState().manifest!, failure.script) });
    store.setState({ failure, moments, view: failure.kind === "error" ? "code" : "run" });
    const faults = moments.filter(({ isFault }) => isFault);
    await showMoment(faults.find(({ selects }) => selects) ?? faults[0] ?? moments.at(-1)!);
  }

  async function showMoment({ event, selects }: Moment): Promise<void> {
    if (lab.live.getState().event !== event) await lab.playbackControls.visit(event);
    page.setState({ selected: selects === null ? null : { type: "event", id: selects } });
  }

  /** Saves the code in the editor. `edited` is the version that it may overwrite. */
  function save(edited: Program | null): void {
    const { challenge, isShared, program, settings } = store.getState();
    if (!saveProgram({ challenge, isShared }, { program, settings }, edited) && !hasWarned) {
      hasWarned = true;
      page.setState({ notice: NOT_SAVED });
    }
    shared = null;
    // After an edit, reloading a shared link should open the edited code.
    const hash = linkTo({ challenge, isShared });
    if (lab.loader.address !== hash) lab.loader.replaceAddress(hash);
  }

  globalThis.addEventListener?.("storage", (event) => {
    const state = store.getState();
    if (isWorkshop(page.getState().route) && isReplacedBy(event, state, state.program))
      page.setState({ notice: REPLACED });
  });

  function load(home: ProgramHome, saved: SavedProgram): void {
    testing.abort();
    latest++;
    shared = setup = null;
    store.setState(stateFor(home, saved));
  }

  /** Shows someone else's code without running it. */
  function hold(home: ProgramHome, saved: SavedProgram, linked: string | null): void {
    load(home, saved);
    shared = linked;
    store.setState({ awaitsClick: true, view: "code" });
    page.setState({ manifest: null });
    playback.send({ type: "FAIL", why: "This shared code hasn’t run yet." });
  }

  /** @throws Error if the script has no valid program. */
  function receive(challenge: string | null, text: string): void {
    const program = programOf(text);
    if (program === null) throw new Error("This run has no program in it.");
    const own = ownProgram(challenge);
    const isShared = !isSameProgram(program, own.program);
    hold({ challenge, isShared }, { program, settings: settingsIn(text) }, text);
  }

  /** Makes a program the user's own, and runs it. The one that it replaces moves to the earlier versions. */
  function replace(saved: SavedProgram): void {
    const { challenge } = store.getState();
    load({ challenge, isShared: false }, saved);
    store.setState({ view: "code" });
    save(starterOf(challenge));
    void run();
  }

  return {
    store,
    script,
    run,
    replace,
    showFailure,
    showMoment,
    cancelTests,

    /** Changes the code in the editor and saves it. `file` is the file to show afterward. */
    edit(program: Program, file = store.getState().file): void {
      const edited = store.getState().program;
      store.setState({ program, file });
      save(edited);
    },

    /** Deletes a file. The program as it was moves to the earlier versions. */
    discard(program: Program): void {
      save(store.getState().program);
      store.setState({ program, file: program.main });
      save(null);
    },

    configure(changes: Partial<FreePlaySettings>): void {
      const { settings, program, awaitsClick } = store.getState();
      testing.abort();
      setup = null;
      store.setState({ settings: { ...settings, ...changes }, report: null });
      save(program);
      if (!awaitsClick) void run();
    },

    /** Tests the code in the editor, and opens the run that breaks it, if there is one. */
    async test(): Promise<void> {
      testing.abort();
      const controller = (testing = new AbortController());
      const { program } = store.getState();
      store.setState({ report: null });
      // Opening the program first reports a syntax error before any tester starts.
      if ((await play(program, { script: script(), plays: false })) || controller.signal.aborted)
        return;
      const failure = await runTests(lab, store, controller.signal);
      if (controller.signal.aborted) return;
      controller.abort();
      if (failure) await showFailure(program, failure);
      else if (!page.getState().reducedMotion && !store.getState().report?.interruption)
        lab.playbackControls.play();
    },

    /** Opens what a URL names. Code from a link waits for a click. If the link is bad, the user's own code opens. */
    async openAddress({ run: packed, copy }: Address, isLatest: () => boolean) {
      const named = challengeIn(page.getState().route);
      const challenge = challengeWithId(named)?.id ?? null;
      let why = challenge === named ? null : `There is no challenge named “${named}.”`;
      try {
        const text = packed === null ? null : await unpack(packed);
        if (!isLatest()) return null;
        if (text !== null) {
          receive(challenge, text);
          return null;
        }
      } catch (error) {
        why = `Couldn’t open this link. ${errorText(error)}`;
      }
      const saved = copy ? savedProgram({ challenge, isShared: true }) : null;
      if (saved) hold({ challenge, isShared: true }, saved, null);
      else {
        load({ challenge, isShared: false }, ownProgram(challenge));
        await run();
      }
      if (why !== null) page.setState({ notice: why });
      return why === null ? null : { why, line: 0 };
    },

    /**
     * Opens a script for the Workshop's scenario. One that has the running program, or no program, comes from the lab's
     * own tools and plays immediately. Any other program waits for a click.
     *
     * @param enter shows the Workshop's page with this URL hash.
     */
    async openScript(what: OpenableScript, enter: (hash: string) => void) {
      const { ran, failure, settings } = store.getState();
      try {
        const program = programOf(what.script);
        const isRunning = ran !== null && page.getState().manifest?.scenario === WORKSHOP;
        if (isRunning && (program === null || isSameProgram(program, ran))) {
          enter(linkTo(store.getState()));
          if (program) return await play(ran, what);
          // A failing run's settings are pared down to that failure, so they aren't worth keeping.
          if (failure === null && !/^(at|until) /m.test(what.script)) {
            setup = what.script;
            cancelTests();
            const chosen = { ...settingsIn(setup), crashes: settings.crashes };
            store.setState({ settings: chosen, report: null });
          }
          return await play(ran, { ...what, script: `${what.script}\n${formatProgram(ran)}` });
        }
        receive(null, what.script);
        enter(linkTo(store.getState()));
        if (store.getState().isShared) save(null);
        shared = what.script;
        return null;
      } catch (error) {
        return { why: errorText(error), line: 0 };
      }
    },
  };
}
