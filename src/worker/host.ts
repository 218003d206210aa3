/** Holds the open run and answers the page's requests. It doesn't use worker APIs, so tests can call it directly. */
import type { BreakReason } from "../sim/journal.ts";
import { UndoHistory } from "../sim/undo-history.ts";
import { emptyScript, type Script, type TimedIntervention } from "../sim/intervention.ts";
import { UNCHANGEABLE } from "../sim/driver.ts";
import { ActionError, Run, RunawayError } from "../sim/run.ts";
import type { LessonScenario } from "../sdk/lesson-scenario.ts";
import type { Attempt, AttemptStatus } from "../sdk/teaching/attempt.ts";
import { formatIntervention, formatScript } from "../sim/script-text.ts";
import { parseActions, parseScript, scenarioOf, ScriptError } from "../sim/script.ts";
import { MAX_TIME, formatSeconds } from "../sim/time.ts";
import { scriptSchemaOf, type ScriptSchema } from "../sim/script-schema.ts";
import { unknownWord } from "../sim/suggest.ts";
import { historyIn } from "../checker/run-operations.ts";
import { playsRecording } from "../recordings/detect-format.ts";
import type { Progress, Reply, Request, ScriptChanges } from "./messages/index.ts";
import type { SandboxScenario } from "../sandbox/scenario.ts";
import type { WorkshopScenario } from "../workshop/scenario.ts";
import type { UpcomingFault } from "../sim/live-faults.ts";
import { applyChanges, withoutEnd } from "./change-script.ts";
import { Frames, type FrameOptions } from "./frames.ts";
import { manifestOf } from "./manifest.ts";
import { continues, startTraffic } from "./start-traffic.ts";
import { readPlots } from "../sdk/view/read-metrics.ts";
import { DownloadError } from "../loading/download.ts";

/** Loads scenarios by ID. */
export interface Library {
  readonly ids: readonly string[];
  /** `script` is the text of the script to play, which holds the Workshop's program. */
  load(id: string, script?: string): Promise<LessonScenario | null>;
}

type Seek = Extract<Request, { readonly type: "seek" }>;
type Spans = Extract<Request, { readonly type: "spans" }>;
type Occasional = Extract<Request, { readonly type: "export" | "chaos" | "follow" }>;
type Graded = Extract<Request, { readonly type: "round" }>;
type Opened = Extract<Request, { readonly type: "open" }>;

/** A parsed script with its scenario and the function that formats it back into text. */
interface Read {
  readonly scenario: LessonScenario;
  readonly script: Script;
  readonly print: (script: Script) => string;
}

/** Requests that modify the run. Recordings reject them. */
const CHANGES: ReadonlySet<Request["type"]> = new Set([
  "act",
  "preset",
  "chaos",
  "follow",
  "undo",
  "redo",
  "take-back",
]);

const RUN_HAS_ENDED = "The lesson’s run had finished, so the lab started a new one.";

interface Session extends Pick<Read, "print"> {
  readonly run: Run<LessonScenario>;
  readonly undoHistory: UndoHistory;
  readonly frames: Frames;
  /** Returns the next fault of chaos mode. It's null while that mode is off. */
  chaos: (() => UpcomingFault) | null;
  /**
   * The user's attempt at a lesson task, or null if none is being tracked. `lastStatus` is the status that the page
   * last received.
   */
  following: Attempt | null;
  lastStatus: AttemptStatus | null;
}

/** An `open` request that is likely to come next, and a second host that answers it ahead of time. */
interface Preloaded {
  readonly request: Opened;
  readonly host: Host;
  readonly reply: Promise<Reply>;
}

export class Host {
  private session: Session | null = null;
  private preloaded: Preloaded | null = null;

  /**
   * @param startSlice Starts a time slice and returns a function that reports whether the slice is over.
   * @param shouldContinue Receives progress between the slices of a long seek, and resolves to false to cancel it.
   */
  constructor(
    private readonly library: Library,
    private readonly startSlice: () => () => boolean,
    private readonly shouldContinue = (_: Progress) => Promise.resolve(true),
  ) {}

  /** Handles one request. Never throws: a failed request gets a `refused` reply, and the current run stays open. */
  async answer(request: Request): Promise<Reply> {
    try {
      if (request.type === "open")
        return (await this.openPreloaded(request)) ?? (await this.open(request));
      if (request.type === "round") return await this.grade(request);
      if (!this.session) throw new ActionError("no lesson is open yet");
      if (request.type === "spans") return await this.spans(this.session.run, request);
      if (this.session.run.scenario.recorded && CHANGES.has(request.type))
        throw new ActionError(UNCHANGEABLE);
      if (request.type === "export" || request.type === "chaos" || request.type === "follow")
        return await this.answerOccasional(this.session, request);
      if (request.type !== "seek") return this.answerOpen(this.session, request);
      await this.seek(this.session.run, clampTime(request.to));
      return this.frame(true, null);
    } catch (error) {
      if (error instanceof RunawayError && (request.type === "advance" || request.type === "seek"))
        return { ...this.frame(true, null), stopped: error.message };
      if (error instanceof DownloadError)
        return { type: "refused", why: "the simulation couldn’t be loaded", line: 0, isLost: true };
      if (error instanceof ScriptError)
        return { type: "refused", why: error.what, line: error.line };
      const why = error instanceof Error ? error.message : String(error);
      const message = error instanceof ActionError ? why : `the simulation failed: ${why}`;
      return { type: "refused", why: message, line: 0 };
    }
  }

  /**
   * Prepares the reply to an `open` request, so that the request itself takes no work. It doesn't affect the open run.
   * Never throws, because the request reports any problem.
   *
   * @param pause is awaited between time slices, which lets the open run go on.
   */
  async preload(request: Opened, pause: () => Promise<unknown>): Promise<void> {
    const host = new Host(this.library, this.startSlice, () => pause().then(() => true));
    this.preloaded = { request, host, reply: host.answer(request) };
    await this.preloaded.reply;
  }

  /** Switches to the preloaded run and returns its reply. Returns null if it's for another request, or if it failed. */
  private async openPreloaded(request: Opened): Promise<Reply | null> {
    const { preloaded } = this;
    if (!preloaded || !isSameOpening(preloaded.request, request)) return null;
    this.preloaded = null;
    const reply = await preloaded.reply;
    if (reply.type !== "opened") return null;
    this.session = preloaded.host.session;
    return reply;
  }

  /** Jumps to time `to`, working in short slices so that the page can cancel. Returns false if it was canceled. */
  private async seek(run: Run<LessonScenario>, to: number): Promise<boolean> {
    while (!run.seek(to, this.startSlice()))
      if (!(await this.shouldContinue({ type: "progress", at: run.time, to }))) return false;
    return true;
  }

  /** Traces a request of a design. Like a seek, it works in short slices so that the page can cancel. */
  private async spans(run: Run<LessonScenario>, { of }: Spans): Promise<Reply> {
    if (!("design" in run.scenario)) throw new ActionError("only a design’s requests have traces");
    const tracing = (run.scenario as SandboxScenario).traceRequest(run, of, this.startSlice);
    for (;;) {
      const { done, value } = tracing.next();
      if (done) return { type: "spans", trace: value };
      if (!(await this.shouldContinue({ type: "progress", ...value })))
        throw new ActionError("the trace was canceled");
    }
  }

  /** Grades a round of a final challenge. Its first line names its scenario. */
  private async grade({ round, options }: Graded): Promise<Reply> {
    const { scenario } = await this.read(round.lines[0]!.text);
    const { gradeRound } = await import("../sdk/teaching/round.ts");
    return { type: "round", result: gradeRound(scenario, round, options) };
  }

  private async read(given: string, changes?: ScriptChanges): Promise<Read> {
    if (playsRecording(given)) return this.readRecording(given, changes);
    const text = changes ? formatScript(applyChanges(parseScript(given), changes)) : given;
    const id = scenarioOf(text);
    if (id === null)
      throw new ScriptError(
        0,
        "the script doesn’t name a scenario; start it with a line like “scenario cap”",
      );
    // The program comes from the text that the page has checked, so `changes` can't add code to it.
    const scenario = await this.library.load(id, given);
    if (!scenario) throw new ScriptError(0, unknownWord("scenario", id, this.library.ids));
    return { scenario, script: parseScript(text, scriptSchemaOf(scenario)), print: formatScript };
  }

  private async readRecording(text: string, changes?: ScriptChanges): Promise<Read> {
    const recordings = await import("./recordings.ts");
    const { scenario, script, counterpart, print } = await recordings.open(text);
    if (!changes) return { scenario, script, print: ({ until }) => print(until) };
    if (!changes.counterpart || counterpart === null) throw new ActionError(UNCHANGEABLE);
    return this.read(counterpart, {});
  }

  private async open({
    script: given,
    from,
    changes,
    withTraffic,
    undoable,
    at,
  }: Opened): Promise<Reply> {
    const { scenario, script: read, print } = await this.read(given, changes);
    const script = from === "start" ? withoutEnd(read) : read;
    const run = new Run(scenario, script);
    if (scenario.recorded) {
      // Play the recording to its end once, so that the timeline and diagrams show all of it.
      run.seek(scenario.recorded.facts.duration);
      run.seekStep(0);
    }
    const arrived = script.until === undefined || (await this.seek(run, script.until));
    const stopped = `Stopped at ${formatSeconds(run.time)}, before the end of this run.`;
    const notice =
      from === "start" ? null : arrived ? replayWarning(script, scenario, run) : stopped;
    if (withTraffic) {
      startTraffic(run);
      if (script.until !== undefined && !continues(run)) {
        const fresh = formatScript(emptyScript(scenario.id, script.seed));
        const reply = await this.open({ type: "open", script: fresh, withTraffic });
        return reply.type === "opened" ? { ...reply, notice: RUN_HAS_ENDED } : reply;
      }
    }
    if (at !== undefined && arrived) await this.seek(run, clampTime(at));
    const undoHistory = new UndoHistory(run);
    if (undoable) undoHistory.includeScript();
    const frames = new Frames(run, undoHistory);
    this.session = {
      run,
      undoHistory,
      frames,
      print,
      chaos: null,
      following: null,
      lastStatus: null,
    };
    return {
      type: "opened",
      manifest: manifestOf(run.scenario),
      frame: frames.make(true, null),
      script: print(script),
      start: print({ ...withoutEnd(script), steps: [] }),
      seed: script.seed,
      until: script.until ?? null,
      notice,
    };
  }

  /** Answers the requests whose code loads on demand, because a lesson opens without it. */
  private async answerOccasional(session: Session, request: Occasional): Promise<Reply> {
    const { run, print } = session;
    if (request.type === "export") {
      const { exportTrace } = await import("./export.ts");
      return { type: "export", text: exportTrace(run, request.as, print) };
    }
    if (request.type === "follow") {
      session.following =
        request.what && new (await import("../sdk/teaching/attempt.ts")).Attempt(run, request.what);
      session.lastStatus = null;
    } else if (request.level === 0) session.chaos = null;
    else {
      const { level } = request;
      const { nextFault } = await import("../sim/live-faults.ts");
      session.chaos = () => nextFault(run.scenario, run.script.seed, run.time, level);
    }
    return this.frame(false, null);
  }

  private answerOpen(
    session: Session,
    request: Exclude<Request, Opened | Graded | Seek | Spans | Occasional>,
  ): Reply {
    const { run, print } = session;
    switch (request.type) {
      case "advance":
        return this.advance(
          clampTime(request.to),
          request.exact === true,
          request.detailed === true,
        );
      case "refresh":
        return this.frame(false, null, { detailed: request.detailed === true });
      case "step": {
        if (request.by === -1) {
          run.stepBack();
          return this.frame(true, null);
        }
        const breakReason = run.stepForward();
        if (breakReason === false) throw new ActionError("there are no more events in this run");
        return this.frame(false, breakReason);
      }
      case "visit":
        run.seekEvent(request.event);
        return this.frame(true, null);
      case "act":
        return this.act(request.text);
      case "preset":
        return this.preset(request.id);
      case "branch":
        run.switchBranch(request.id);
        return this.frame(true, null);
      case "renameBranch":
        run.nameBranch(request.id, branchName(request.name));
        return this.frame(false, null);
      case "drop-lane":
        run.dropBranch(request.id);
        return this.frame(false, null);
      case "lane-script":
        return { type: "recording", text: print(run.scriptOf(request.id)) };
      case "undo":
      case "redo":
        session.undoHistory[request.type]();
        return this.frame(true, null);
      case "take-back":
        session.undoHistory.takeBack(request.margin, request.earliest);
        return this.frame(true, null);
      case "before": {
        const before = run.before();
        return { type: "before", nodes: before ? session.frames.nodesOf(before) : [] };
      }
      case "record":
        return {
          type: "recording",
          text: print(request.ahead ? scriptWithFuture(run) : run.record()),
        };
      case "history":
        if (!run.trace.hasHistory(run.world.lastEvent))
          throw new ActionError(
            "this history is too long to show here; export it with “netsplit run --history” in a terminal",
          );
        return { type: "history", operations: historyIn(run) };
      case "source":
        return { type: "source", stack: workshopOf(run).sourceOf(run, request.message) };
      case "output":
        return { type: "output", lines: workshopOf(run).outputOf(run) };
      case "plots":
        return { type: "plots", plots: readPlots(run.scenario, run.world) };
      default:
        throw new ActionError(
          `the page asked for something unknown: ${JSON.stringify(request satisfies never)}`,
        );
    }
  }

  private frame(
    whole: boolean,
    breakReason: BreakReason | null,
    options: FrameOptions & { readonly notice?: string | null } = {},
  ): Extract<Reply, { readonly type: "frame" }> {
    const session = this.session!;
    const frame = session.frames.make(whole, breakReason, options);
    const status = session.following?.status() ?? null;
    const sent = status === session.lastStatus;
    session.lastStatus = status;
    return {
      type: "frame",
      frame: status && !sent ? { ...frame, followed: status } : frame,
      notice: options.notice ?? null,
    };
  }

  /** Plays forward to time `to`. In chaos mode, it also injects random faults, unless it's replaying after a rewind. */
  private advance(to: number, exact: boolean, detailed: boolean): Reply {
    const { run, undoHistory, chaos, frames, following } = this.session!;
    const enough = this.startSlice();
    for (;;) {
      const fault = chaos === null || run.branch.end > run.time ? null : chaos();
      const breakReason = run.advance(fault === null ? to : Math.min(to, fault.at), enough);
      if (breakReason || fault === null || fault.at > to || run.time < fault.at) {
        const playing = !exact && breakReason === null;
        const tick = playing && !detailed && following === null ? frames.tick() : null;
        return tick ?? this.frame(false, breakReason, { playing, detailed });
      }
      for (const what of fault.what(run.world)) {
        const text = formatIntervention(what);
        const raised = undoHistory.doing(text, () => this.tryIntervene({ at: run.time, what }));
        if (raised) return this.frame(false, raised);
      }
    }
  }

  /**
   * Applies an intervention and returns the violation or error that it caused. Returns null if it caused none or was
   * rejected.
   */
  private tryIntervene(action: TimedIntervention): BreakReason | null {
    try {
      return this.session!.run.intervene(action);
    } catch (error) {
      if (error instanceof ActionError) return null;
      throw error;
    }
  }

  private act(text: string): Reply {
    const { run, undoHistory } = this.session!;
    const schema = scriptSchemaOf(run.scenario);
    const choices = choicesIn(text, schema, run.time);
    if (choices) return { type: "restart", parameters: choices };
    const actions = parseActions(text, schema, run.time);
    const before = run.time;
    const name = actions.map(({ what }) => formatIntervention(what)).join("; ");
    const { breakReason, rejections } = undoHistory.doing(name, () => this.applyAll(actions));
    const notice = rejections.length > 0 ? rejections.join("; ") : null;
    return this.frame(run.time < before, breakReason, { notice });
  }

  /** Applies every valid intervention and collects the rejections. Throws `ActionError` if all are rejected. */
  private applyAll(actions: readonly TimedIntervention[]): {
    readonly breakReason: BreakReason | null;
    readonly rejections: readonly string[];
  } {
    const { run, following } = this.session!;
    let breakReason: BreakReason | null = null;
    const rejections: string[] = [];
    for (const action of actions) {
      try {
        breakReason = run.intervene(action) ?? breakReason;
        following?.restoreSetup();
      } catch (error) {
        if (!(error instanceof ActionError)) throw error;
        rejections.push(error.message);
      }
    }
    if (rejections.length === actions.length) throw new ActionError(rejections.join("; "));
    return { breakReason, rejections };
  }

  private preset(id: string): Reply {
    const { run } = this.session!;
    const preset = run.scenario.presets.find((candidate) => candidate.id === id);
    if (!preset)
      throw new ActionError(
        unknownWord(
          "preset",
          id,
          run.scenario.presets.map((other) => other.id),
        ),
      );
    if ("opens" in preset)
      throw new ActionError(`“${preset.label}” starts a new run; open its script instead`);
    const lines = preset.script(run.world);
    if (lines.length === 0)
      throw new ActionError(`“${preset.label}” isn’t available right now: ${preset.help}`);
    return this.act(lines.join("\n"));
  }
}

/**
 * Returns the current branch's whole script, including interventions after the playhead. The script opens at the
 * playhead.
 */
function scriptWithFuture(run: Run<LessonScenario>): Script {
  return { ...withoutEnd(run.scriptOf(run.branch.id)), until: run.time };
}

function workshopOf({ scenario }: Run<LessonScenario>): WorkshopScenario {
  if (!("sourceOf" in scenario)) throw new ActionError("only the Workshop runs a program");
  return scenario as WorkshopScenario;
}

/** Normalizes a branch name to fit on one line of the timeline. An empty name becomes null. */
function branchName(name: string | null): string | null {
  const shortened = name?.replaceAll(/\s+/g, " ").trim().slice(0, 60) ?? "";
  return shortened === "" ? null : shortened;
}

function clampTime(time: number): number {
  return Math.min(MAX_TIME, Math.max(0, Math.round(time)));
}

/**
 * Some parameter changes, such as `set servers 5`, require a new run. If the text contains only such changes, all at
 * the current time, this returns the new values. Otherwise, it returns null.
 */
function choicesIn(text: string, schema: ScriptSchema, now: number): Script["parameters"] | null {
  if (!schema.atStart.some((parameter) => text.includes(parameter))) return null;
  // Parse as if every parameter could be set during the run.
  const actions = parseActions(text, { ...schema, atStart: [] }, now);
  const choices = actions.flatMap(({ at, what }) =>
    at === now && what.type === "set" && schema.atStart.includes(what.parameter)
      ? [[what.parameter, what.value] as const]
      : [],
  );
  return choices.length === actions.length ? Object.fromEntries(choices) : null;
}

/** Returns a warning if the script's lesson version or final hash doesn't match this replay, otherwise null. */
function replayWarning(
  script: Script,
  scenario: LessonScenario,
  run: Run<LessonScenario>,
): string | null {
  if (script.version !== undefined && script.version !== scenario.version) {
    return `This recording was made with version ${script.version} of the lesson; this is version ${scenario.version}, so it may play differently.`;
  }
  if (script.hash !== undefined && script.hash !== run.hash()) {
    return `This run’s final state at ${formatSeconds(run.time)} differs from the recording’s, but you can still play it.`;
  }
  return null;
}

/** Returns whether two `open` requests ask for the same thing. */
function isSameOpening(a: Opened, b: Opened): boolean {
  const keys = ["script", "from", "changes", "withTraffic", "undoable", "at"] as const;
  return keys.every((key) => a[key] === b[key]);
}
