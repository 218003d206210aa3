import type { StoreApi } from "zustand/vanilla";
import { lessonOf } from "../../lessons/catalog/lessons.ts";
import type { ScriptChanges } from "../../worker/messages/index.ts";
import { linkTo, linkToLaboratory, placeOf, readAddress, type Address } from "./routes.ts";
import { BESIDE_TWIN } from "./comparison.ts";
import { fitsLink, LinkError, pack, unpack } from "./link.ts";
import { readPresentation } from "./presentation.ts";
import { asSentence, refusalIn, withLine, type Rejection } from "./rejection.ts";
import { freshScript } from "./scripts.ts";
import type { Simulation } from "./simulation.ts";
import type { AppearanceSlice } from "./slices/appearance.ts";
import type { ComparisonSlice } from "./slices/comparison.ts";
import type { ExplanationsSlice } from "./slices/explanations.ts";
import type { InterventionsSlice } from "./slices/interventions.ts";
import type { NavigationSlice } from "./slices/navigation.ts";
import type { NotificationsSlice } from "./slices/notifications.ts";
import type { OverlaysSlice } from "./slices/overlays.ts";
import type { PanelsSlice } from "./slices/panels.ts";
import type { PresenterSlice } from "./slices/presenter.ts";
import type { SceneSlice } from "./slices/scene.ts";
import type { SelectionSlice } from "./slices/selection.ts";
import type { SessionSlice } from "./slices/session.ts";
import type { ToolsSlice } from "./slices/tools.ts";
import type { TransportSlice } from "./slices/transport.ts";
import { nearestSpeed } from "./speed.ts";
import type { PlaybackControls } from "./playback-controls.ts";

/** What can be opened. */
export type Openable =
  /** What an address names, unless it is open already: a lesson, a shared run, or a page beside the laboratory. */
  | { readonly address: string }
  /** A lesson from its start, under its own settings. */
  | { readonly lesson: string; readonly seed?: number }
  /** The open lesson from its start, under the present settings. */
  | { readonly seed: number }
  /** The laboratory of the lesson that is open in scenes, with the run as it stands. */
  | { readonly laboratory: true }
  | OpenableScript;

/** A script from a file, a scene, an embedding page. If it is refused, what is open stays. */
export interface OpenableScript {
  readonly script: string;
  /** Leaves out where the script ends, so that the run plays from its start. */
  readonly from?: "start";
  readonly changes?: ScriptChanges;
  /** The run belongs to a lesson's scene: the address stays, and nothing plays by itself. */
  readonly quiet?: true;
  /** It plays on from its end, where it would otherwise wait. */
  readonly plays?: boolean;
  /** Replaces the address that the browser's way back leads to. */
  readonly before?: string | undefined;
}

export interface Opening {
  /** The address of what is open, from its `#` on. */
  readonly address: string;
  /** Opens something. Returns null, or why it was refused; a refused lesson or link also leaves a notice on the page. */
  open(what: Openable): Promise<Rejection | null>;
  /** The address follows a reader from beat to beat; the browser's way back leads out of the lesson. */
  replaceAddress(hash: string): void;
}

/** The slices that opening a link or a script reads or updates. */
type State = AppearanceSlice &
  ComparisonSlice &
  ExplanationsSlice &
  InterventionsSlice &
  NavigationSlice &
  NotificationsSlice &
  OverlaysSlice &
  PanelsSlice &
  PresenterSlice &
  SceneSlice &
  SelectionSlice &
  SessionSlice &
  ToolsSlice &
  TransportSlice;

interface Environment {
  readonly simulation: Simulation;
  readonly page: StoreApi<State>;
  readonly transport: Pick<PlaybackControls, "play" | "pause" | "seek">;
  readonly showAddress: (hash: string, before?: string) => void;
  /** Judges the open run as an attempt to break a promise without this rule. */
  readonly checkAttempt: (rule: string) => Promise<void>;
}

/** The lesson that opens when none is asked for. */
const FIRST = "cap";
const FROM_START = "The lesson opens from its start.";

export function createOpening({
  simulation,
  page,
  transport: { play, pause, seek },
  showAddress,
  checkAttempt,
}: Environment): Opening {
  /** The address opened last, as the router writes it. */
  let address: string | null = null;
  /** Counts what is opened: the answer to an earlier request comes too late to matter. */
  let latest = 0;

  async function openAddress(hash: string): Promise<Rejection | null> {
    const target = readAddress(hash);
    const place = placeOf(target);
    const routed = asRouted(hash);
    const before = page.getState();
    const { present, level, compared, captions } = readPresentation(hash);
    if (place.type === "scenes") {
      if (routed === address && before.place.type === "scenes") return null;
      // Its scenes open their runs by themselves.
      pause();
      address = routed;
      const { lesson } = place;
      const presenter = present || (before.presenter && before.place.type === "scenes");
      page.setState({
        place,
        lesson,
        card: lessonOf(lesson),
        overlay: null,
        notice: null,
        presenter,
        compared: null,
      });
      return null;
    }
    if (place.type !== "lesson") pause();
    if (JSON.stringify(place) !== JSON.stringify(before.place))
      page.setState({ place, overlay: null, presenter: false });
    if (place.type !== "lesson") return openBehind();
    if (routed === address) return null;
    address = routed;
    page.setState({ embed: target.embed ? { theme: target.theme ?? "auto" } : null });
    if (present && !target.embed) page.setState({ presenter: true });
    if (level) page.setState({ level });
    const refusal = await openTarget(target);
    if (address !== routed) return refusal;
    // The pace of the last beat is too slow for a whole run, and an exercise's tool stays behind.
    if (before.place.type === "scenes") page.setState({ speed: ownSpeed(), tool: "point" });
    const twinned = target.recording !== null && page.getState().manifest?.recording?.differences;
    if (!refusal && !target.embed)
      page.setState({
        compared: twinned ? BESIDE_TWIN : compared,
        captions,
        ...((compared ?? twinned) && { drawerOpen: false }),
      });
    // A presentation waits for the first click.
    if (target.play === false || (present && target.play === null)) pause();
    else if (target.play && !page.getState().reducedMotion) {
      // A run that is shared to be played is to be seen from its beginning.
      if (target.run !== null) await seek(0);
      play();
    }
    return refusal;
  }

  /** Opens the lesson that a page beside the laboratory is about: its own, where it has one; the first one where none is open yet. */
  async function openBehind(): Promise<Rejection | null> {
    const { place, lesson, manifest } = page.getState();
    const first = place.type === "home" && lesson === null ? FIRST : lesson;
    const wanted = "lesson" in place ? place.lesson : first;
    // A lesson's pages tell of its simulation, not of a recording.
    const isOpen = wanted === lesson && !("lesson" in place && manifest?.recording);
    if (isOpen || wanted === null || lessonOf(wanted) === null) return null;
    // Going to the lesson then opens it anew.
    address = null;
    return openLesson(wanted);
  }

  async function openTarget({ lesson, recording, run, seed, without, embed }: Address) {
    const named = lesson ?? FIRST;
    if (recording !== null)
      return openShared(named, `scenario ${named}\nrecording ${recording}\n`, playIfSeen);
    // A link with a seed names a particular run, so nothing is added to it.
    if (run === null && seed === null && !embed) return openLab(named);
    if (run === null) return openLesson(named, seed ?? 1);
    try {
      const refusal = await openShared(named, await unpack(run));
      if (without !== null && !embed) await checkAttempt(without);
      return refusal;
    } catch (error) {
      await openLesson(named, seed ?? 1);
      const why = error instanceof LinkError ? error.message : "This link could not be opened.";
      page.setState({ notice: `${why} ${FROM_START}` });
      return { why, line: 0 };
    }
  }

  /** Opens a link's run, which waits where it was shared. If it is refused, its lesson opens from the start. */
  async function openShared(
    lesson: string,
    script: string,
    opened?: () => void,
  ): Promise<Rejection | null> {
    const refusal = await load(lesson, script, opened);
    if (!refusal) return null;
    await openLesson(lessonOf(lesson) ? lesson : FIRST);
    page.setState({ notice: `This run could not be played: ${withLine(refusal)} ${FROM_START}` });
    return refusal;
  }

  /** Opens a lesson from its start; it plays at once where it is seen, unless less motion is wanted. */
  async function openLesson(
    lesson: string,
    seed = 1,
    script = freshScript(lesson, seed, null, null),
    withTraffic = false,
  ): Promise<Rejection | null> {
    const refusal = await load(lesson, script, playIfSeen, withTraffic);
    if (refusal) {
      const why = withLine(refusal);
      simulation.playback.send({ type: "REFUSED", why });
      page.setState({ notice: why });
    }
    return refusal;
  }

  /** Opens a lab with traffic running, on a scene's run or else from the lesson's start. */
  function openLab(lesson: string, script?: string): Promise<Rejection | null> {
    return openLesson(lesson, 1, script, true);
  }

  /** Leaves the scenes for the lab, which continues the scene's run from the playhead without the rest of the scene's script. */
  async function continueInLab(): Promise<Rejection | null> {
    const { lesson, manifest, staged } = page.getState();
    // While a scene is still loading, the open run belongs to something else.
    const own = (staged && manifest?.scenario) ?? lesson!;
    const hash = linkToLaboratory(own);
    const left = { type: "scenes", lesson: lesson!, at: readAddress(address ?? "").scene } as const;
    const turn = ++latest;
    address = asRouted(hash);
    page.setState({ ...laboratoryOf(own), left, presenter: false, selected: null, tool: "point" });
    showAddress(hash);
    const reply = await simulation.request({ type: "record" });
    if (turn !== latest) return null;
    const refusal = await openLab(
      own,
      staged && reply.type === "recording" ? reply.text : undefined,
    );
    if (address === asRouted(hash)) page.setState({ left, speed: ownSpeed(), overTcp: false });
    return refusal;
  }

  function ownSpeed(): number {
    return nearestSpeed(page.getState().manifest?.pace ?? 1);
  }

  function playIfSeen(): void {
    const { place, reducedMotion } = page.getState();
    if (place.type === "lesson" && !reducedMotion) play();
  }

  /** Shows that a lesson is being loaded, and loads it. @param opened is called unless something else was opened since. */
  async function load(
    lesson: string,
    script: string,
    opened?: () => void,
    withTraffic = false,
  ): Promise<Rejection | null> {
    const turn = ++latest;
    simulation.playback.send({ type: "OPEN" });
    page.setState({
      lesson,
      card: lessonOf(lesson),
      notice: null,
      why: null,
      menu: null,
      chaosLevel: 0,
    });
    if (page.getState().manifest?.scenario !== lesson)
      page.setState({ manifest: null, selected: null, pointed: null, tool: "point" });
    const refusal = await simulation.attempt({
      type: "open",
      script,
      ...(withTraffic && { withTraffic }),
    });
    if (turn !== latest) return null;
    if (!refusal) opened?.();
    return refusal;
  }

  async function openScript({
    script,
    from,
    changes,
    before,
    quiet,
    plays = false,
  }: OpenableScript): Promise<Rejection | null> {
    const { playing } = simulation;
    const turn = ++latest;
    if (page.getState().manifest === null) simulation.playback.send({ type: "OPEN" });
    else pause();
    const reply = await simulation.request({
      type: "open",
      script,
      ...(from && { from }),
      ...(changes && { changes }),
    });
    if (reply.type !== "opened") {
      const refusal = refusalIn(reply) ?? { why: "the script could not be opened", line: 0 };
      simulation.playback.send({ type: "REFUSED", why: asSentence(refusal) });
      if (playing && turn === latest) play();
      return refusal;
    }
    page.setState({ chaosLevel: 0 });
    if (quiet) return null;
    if (turn !== latest) return null;
    const { embed, place, reducedMotion, presenter } = page.getState();
    if (embed === null && place.type === "scenes")
      page.setState(laboratoryOf(reply.manifest.scenario));
    // Playback starts before the link is compressed, so that a late start can't override the user's pause or seek.
    // A presentation waits for the first click.
    if (plays || (reply.until === null && !reducedMotion && !presenter)) play();
    if (embed !== null) return null;
    // The URL is updated so that reloading and the Back button lead where the user expects.
    const packed = await pack(reply.script);
    if (turn !== latest) return null;
    const hash = linkTo(reply.manifest.scenario, fitsLink(reply.script, packed) ? packed : null);
    address = asRouted(hash);
    showAddress(hash, before);
    return null;
  }

  return {
    get address() {
      return `#${address ?? "/"}`;
    },

    replaceAddress(hash) {
      address = asRouted(hash);
      showAddress(hash, hash);
    },

    async open(what) {
      if ("address" in what) return openAddress(what.address);
      if ("script" in what) return openScript(what);
      if ("laboratory" in what) return continueInLab();
      if ("lesson" in what) return openLesson(what.lesson, what.seed);
      const { lesson, manifest } = page.getState();
      if (lesson === null) return null;
      const { settings } = simulation.live.getState();
      return openLesson(lesson, what.seed, freshScript(lesson, what.seed, manifest, settings));
    },
  };
}

/** The page in the laboratory of a lesson: that of the run, also where another lesson's scenes play it. */
function laboratoryOf(lesson: string): Pick<State, "place" | "lesson" | "card"> {
  return { place: { type: "lesson" }, lesson, card: lessonOf(lesson) };
}

/** A hash as the router writes it. */
function asRouted(hash: string): string {
  return hash.replace(/^#?\/?/, "/");
}
