/** Opens, edits, and saves the Sandbox's designs. It loads with the Sandbox. */
import { challengeScript } from "../../sandbox/content/challenges.ts";
import { exampleScript } from "../../sandbox/content/examples.ts";
import { NEW_DESIGN, STARTER_DESIGN } from "../../sandbox/content/starter.ts";
import { componentNamed, labelOf, type Design } from "../../sandbox/design/design.ts";
import { renameFor } from "../../sandbox/design/names.ts";
import { applyEdit, structuralChange } from "../../sandbox/design/edit.ts";
import { kindMeantBy } from "../../sandbox/mermaid/vocabulary.ts";
import type { Kind } from "../../sandbox/design/kinds.ts";
import { quote, wordsOf } from "../../sandbox/design/text.ts";
import {
  builtDesign,
  designIn,
  editsAfterPlayhead,
  labelsIn,
  scheduleIn,
  scriptFor,
  stepsOf,
  type TimedLine,
} from "./design-scripts.ts";
import type { Lab } from "./lab.ts";
import { LinkError, unpack } from "./link.ts";
import { nameFor, wiringFor } from "./new-component.ts";
import { errorText, withoutLine, type Rejection } from "./rejection.ts";
import { linkToDesign, type Address } from "./routes.ts";
import { isSameHome, savedDesign, saveDesign } from "./saved-designs.ts";
import type { DesignHome, DesignPart, DesignSource, DropSpot } from "./slices/sandbox.ts";

/** A script that a URL could open. */
interface Choice {
  readonly script: string;
  readonly home: DesignHome;
  readonly what: "link" | "saved design" | "design";
}

/** Undo replays a replaced run of up to this many simulator steps. It restarts a longer run's design instead. */
const MAX_REPLAYED_STEPS = 500_000;
const OWN: DesignHome = { designSource: null, isDesignCopy: false };
const NOT_SAVED =
  "This browser’s storage is full or blocked, so your design isn’t being saved. Use Share to keep it.";
const EDITED_THE_PAST =
  "You edited an earlier moment, so your later edits stayed on the old branch. Undo brings them back.";

export type Designs = ReturnType<typeof createDesigns>;

const instances = new WeakMap<Lab, Designs>();

export function getDesigns(lab: Lab): Designs {
  if (!instances.has(lab)) instances.set(lab, createDesigns(lab));
  return instances.get(lab)!;
}

/** Returns the script that a challenge or an example starts with, or null if its ID is unknown. */
function originalOf(source: DesignSource | null): string | null {
  if (source === null) return STARTER_DESIGN;
  return (source.type === "challenge" ? challengeScript : exampleScript)(source.id);
}

function createDesigns(lab: Lab) {
  const { page, live } = lab;
  const toast = (text: string, tone?: "wrong"): void => lab.notifications.toast(text, tone);
  /** The timed lines that came with a script. They aren't the user's edits, so they stay out of the design. */
  const scripted = new Set<string>();
  /** The open design's script when it was last saved or opened, and its home at that time. */
  let last: { readonly script: string; readonly home: DesignHome } | null = null;
  /** The designs that came ready-made, which aren't worth keeping once they're replaced. */
  const untouched = new Set([scriptFor(designIn(NEW_DESIGN), 1, [])]);
  let hasWarned = false;
  let queue: Promise<unknown> = Promise.resolve();

  const keyOf = ({ at, text }: TimedLine): string => `${at} ${wordsOf(text).join(" ")}`;
  const schedule = (): TimedLine[] => scheduleIn(originalOf(page.getState().designSource) ?? "");
  const homeNow = (): DesignHome => {
    const { designSource, isDesignCopy } = page.getState();
    return { designSource, isDesignCopy };
  };

  /** Returns the design with all of the user's edits and none of a script's, wherever the playhead is. */
  const current = (): Design => builtDesign(live.getState(), (step) => scripted.has(keyOf(step)));
  const scriptOf = (design: Design, seed = page.getState().seed): string =>
    scriptFor(design, seed, schedule());

  /** Runs one change at a time, so that each one sees the design that the previous one left. */
  function inTurn<T>(change: () => Promise<T>): Promise<T> {
    const result = lab.openings.track(() => queue.then(change));
    queue = result.catch(() => undefined);
    return result;
  }

  function save(previous: string | null): void {
    const { manifest, embed, route, presenter, compared } = page.getState();
    if (!manifest?.design || embed !== null || route.type === "scenes") return;
    const [script, home] = [scriptOf(current()), homeNow()];
    if (script === previous) return;
    last = { script, home };
    // An unchanged original isn't saved, so that the user gets its next version.
    const isOriginal =
      !home.isDesignCopy && script === scriptOf(designIn(originalOf(home.designSource)!));
    const expendable = new Set([previous ?? "", ...untouched]);
    if (!saveDesign(home, isOriginal ? null : script, expendable)) {
      if (!hasWarned) page.setState({ notice: NOT_SAVED });
      hasWarned = true;
    } else if (route.type === "lesson" && !presenter && !compared)
      // After an edit, reloading a shared link should open the edited design.
      lab.loader.replaceAddress(linkToDesign(home));
  }

  function saveEdits(): void {
    if (last && isSameHome(last.home, homeNow())) save(last.script);
  }

  // A presentation has no palette or inspector, so its gestures inject faults.
  page.subscribe(({ presenter, manifest }, before) => {
    if (presenter && !before.presenter && manifest?.design) lab.sandbox.setMode("break");
  });

  let seen = "";
  live.subscribe((run) => {
    if (run.status === null) return;
    const branch = run.branches.find((other) => other.current);
    const now = `${branch?.id} ${branch?.interventions.length}`;
    // The timer lets a run that is being opened get its home first.
    if (now !== seen) setTimeout(saveEdits);
    seen = now;
  });

  /** Replaces the run with a script that starts at time zero. `change` names the action for Undo. */
  async function replaceRun(
    script: string,
    home: DesignHome,
    change: string,
  ): Promise<Rejection | null> {
    const { replacedRuns, manifest } = page.getState();
    const pending = lab.loader.beginOpen();
    const replaced = manifest?.design && {
      change,
      home: homeNow(),
      script:
        live.getState().step > MAX_REPLAYED_STEPS
          ? scriptOf(current())
          : await lab.queries.record().then(
              ({ text }) => text,
              () => scriptOf(current()),
            ),
    };
    for (const step of scheduleIn(script)) scripted.add(keyOf(step));
    const rejection = await pending.open({ script, from: "start", home });
    if (rejection) return rejection;
    if (replaced) page.setState({ replacedRuns: [...replacedRuns, replaced] });
    return null;
  }

  async function openAt(
    script: string,
    home: DesignHome,
    change: string,
  ): Promise<Rejection | null> {
    // Without a last version, whatever the home holds moves to the earlier designs.
    const before = last;
    last = null;
    const rejection = await replaceRun(script, home, change);
    if (rejection) last = before;
    else save(null);
    if (!rejection && home.designSource?.type === "example") untouched.add(scriptOf(current()));
    return rejection;
  }

  async function applyLines(lines: readonly string[]): Promise<Rejection | null> {
    const design = page.getState().manifest?.design;
    if (!design) return { why: "No design is open.", line: 0 };
    const after = (start: Design) =>
      lines.reduce((one, line) => applyEdit(one, line, kindMeantBy), start);
    // A challenge's test chose its faults for the old design, and its traffic ends, so an edit leaves that run.
    const leavesTest =
      homeNow().designSource?.type === "challenge" &&
      lines.some((line) => !line.startsWith("place ")) &&
      stepsOf(live.getState()).some((step) => scripted.has(keyOf(step)));
    let restarted: Design | null;
    try {
      restarted =
        leavesTest || structuralChange(design, after(design)) !== null ? after(current()) : null;
    } catch (error) {
      return { why: error instanceof Error ? error.message : errorText(error), line: 0 };
    }
    const text = lines.join("; ");
    if (restarted === null) {
      const run = live.getState();
      const dropsEdits = editsAfterPlayhead(run).some((step) => !scripted.has(keyOf(step)));
      const refusal = await lab.interventions.intervene(text);
      if (!refusal && dropsEdits) page.setState({ notice: EDITED_THE_PAST });
      return refusal;
    }
    const rejection = await replaceRun(scriptOf(restarted), homeNow(), text);
    if (!rejection)
      toast(
        leavesTest
          ? "You changed the design, so it restarted without the test’s faults."
          : "That setting can’t change during a run, so the run restarted.",
      );
    return rejection;
  }

  function select(name: string): void {
    lab.sandbox.setMode("build");
    lab.sandbox.selectPart({ type: "component", name });
  }

  function reported(rejection: Rejection | null): Rejection | null {
    if (rejection) toast(withoutLine(rejection), "wrong");
    return rejection;
  }

  /** Like `edit`, but leaves it to the caller to show a rejection. */
  const attempt = (lines: string | readonly string[]) => inTurn(() => applyLines([lines].flat()));

  /**
   * Applies edit lines, either all or none. If they can't apply during a run, it restarts the run and says so. Returns
   * null on success. A rejection also appears in a toast.
   */
  async function edit(lines: string | readonly string[]): Promise<Rejection | null> {
    const rejection = await attempt(lines);
    if (rejection)
      reported({ ...rejection, why: renameFor(current(), "generated")(rejection.why) });
    return rejection;
  }

  return {
    current,
    /** Returns the script that runs the current design from time zero. */
    script: (): string => scriptOf(current()),
    attempt,
    edit,

    /**
     * Replaces the run with a script and plays it from time zero. Undo goes back. Returns null on success.
     *
     * @param source - Null opens the script as the user's own design. By default, the source stays the same.
     */
    openDesign(script: string, source = page.getState().designSource): Promise<Rejection | null> {
      const home = { designSource: source, isDesignCopy: false };
      const stays = isSameHome(home, { ...homeNow(), isDesignCopy: false });
      return inTurn(() => openAt(script, stays ? homeNow() : home, "opening a design"));
    },

    /**
     * Replaces the run with a script whose timed lines never become part of the design. Nothing is saved until the user
     * makes an edit. `change` names the action for Undo. `script` is called after the pending edits have been applied,
     * so that it can include them.
     */
    showRun(script: () => string, change: string, home = homeNow()): Promise<Rejection | null> {
      return inTurn(async () => {
        const before = last;
        last = null;
        const rejection = await replaceRun(script(), home, change);
        if (rejection) last = before;
        return reported(rejection);
      });
    },

    /** Starts the user's own design again with only its users. */
    async startNew(): Promise<void> {
      if (reported(await inTurn(() => openAt(NEW_DESIGN, OWN, "starting a new design")))) return;
      select("users");
      toast("Add components from the palette. Each one gets wired in as you go.");
    },

    /** Makes a script the user's own design. By default, it's the open design. */
    async keep(script = scriptFor(current(), page.getState().seed, [])): Promise<void> {
      if (!reported(await inTurn(() => openAt(script, OWN, "opening a design"))))
        toast("This is now your design.");
    },

    /** Goes back to the design that the challenge, the example, or the Sandbox started with. */
    async startOver(): Promise<void> {
      const script = originalOf(page.getState().designSource)!;
      if (!reported(await inTurn(() => openAt(script, homeNow(), "starting over"))))
        toast("Started over. Undo takes you back.");
    },

    /** Runs the current design from time zero, without the faults that the user has injected. */
    async restart(seed?: number): Promise<Rejection | null> {
      return reported(
        await inTurn(() => replaceRun(scriptOf(current(), seed), homeNow(), "the restart")),
      );
    },

    /** Adds a component and selects it. Without a place, it also wires the component in. */
    add(kind: Kind, place?: DropSpot): Promise<Rejection | null> {
      return inTurn(async () => {
        const { manifest, selectedPart: part } = page.getState();
        const design = manifest?.design;
        if (!design) return null;
        const { name, label } = nameFor(design, kind);
        const wiring = place ? null : wiringFor(design, kind, name, part);
        const rejection = await applyLines([
          `add ${name} ${kind} label=${quote(label)}`,
          ...(wiring?.lines ?? []),
          ...(place?.region && kind !== "region" ? [`set ${name}.region ${place.region}`] : []),
          ...(place ? [`place ${name} ${Math.round(place.x)} ${Math.round(place.y)}`] : []),
        ]);
        if (rejection) return reported(rejection);
        select(name);
        toast(wiring ? `Added ${label}, ${wiring.where}.` : `Added ${label}.`);
        return null;
      });
    },

    connect: (from: string, to: string) => edit(`wire ${from} ${to}`),

    async remove(part: DesignPart): Promise<Rejection | null> {
      const design = page.getState().manifest?.design;
      const one = design && part.type === "component" && componentNamed(design, part.name);
      const rejection = await edit(
        part.type === "wire" ? `unwire ${part.from} ${part.to}` : `remove ${part.name}`,
      );
      if (rejection) return rejection;
      lab.sandbox.selectPart(null);
      toast(`Deleted ${one ? labelOf(one) : "the wire"}. Undo brings it back.`);
      return null;
    },

    /** Lists what the loader should try for a URL, best first. A rejection explains why a choice is missing. */
    async scriptsAt({ run, source, copy, embed, seed }: Address): Promise<(Choice | Rejection)[]> {
      const choices: (Choice | Rejection)[] = [];
      const designSource = originalOf(source) === null ? null : source;
      if (designSource !== source)
        choices.push({ why: `There is no ${source!.type} named “${source!.id}.”`, line: 0 });
      const home = { designSource, isDesignCopy: false };
      const copyHome = { designSource, isDesignCopy: true };
      try {
        if (run !== null) choices.push({ script: await unpack(run), home: copyHome, what: "link" });
      } catch (error) {
        choices.push({
          why: error instanceof LinkError ? error.message : "Couldn’t open this link.",
          line: 0,
        });
      }
      const seeded = (script: string) =>
        seed === null
          ? script
          : `${script.replace(/^seed .*\n/m, "").replace(/^scenario .*\n/m, `$&seed ${seed}\n`)}`;
      for (const place of embed ? [] : copy ? [copyHome, home] : [home]) {
        const script = savedDesign(place);
        if (script === null) continue;
        choices.push(
          script.startsWith("scenario sandbox\n")
            ? { script: seeded(script), home: place, what: "saved design" }
            : { why: "Your saved design is damaged, so it couldn’t be opened.", line: 0 },
        );
      }
      return [...choices, { script: seeded(originalOf(designSource)!), home, what: "design" }];
    },

    /**
     * Takes note of a design that the loader has opened.
     *
     * @param how - `shared` is a link or a file, `saved` came from the home, and `replaced` takes the place of what the
     *   home holds.
     */
    opened(home: DesignHome, how: "shared" | "saved" | "replaced"): void {
      const isElsewhere = how !== "replaced" || (last !== null && !isSameHome(last.home, home));
      const previous = last && how === "replaced" && isSameHome(last.home, home) ? last : null;
      page.setState({
        ...home,
        ...(!previous && { selectedPart: null, panel: null, sheet: null, toast: null }),
      });
      for (const step of schedule()) scripted.add(keyOf(step));
      const script = scriptOf(current());
      // A link to the user's own work, such as an entry in the browser's history, isn't a copy.
      const own = { ...home, isDesignCopy: false };
      if (how === "shared" && savedDesign(own) === script) page.setState(own);
      last = { script, home: homeNow() };
      // Undoing a new design has no Redo, so a design with other components moves to the earlier designs.
      if (previous) save(labelsIn(previous.script) === labelsIn(script) ? previous.script : null);
      const { embed, presenter } = page.getState();
      if (isElsewhere) lab.sandbox.setMode("build");
      if (embed !== null || presenter) lab.sandbox.setMode("break");
      else if (how === "saved" && home.designSource && savedDesign(home) !== null)
        toast("Restored your changes. “My designs” lets you start over.");
    },
  };
}
