import type { StoreApi } from "zustand/vanilla";
import type { Manifest } from "../../worker/messages/manifest.ts";
import type { ChaosLevel } from "../../worker/messages/index.ts";
import type { Opening } from "./load-run.ts";
import type { Queries } from "./queries.ts";
import { asSentence, refusalIn, withoutLine, type Rejection } from "./rejection.ts";
import { freshScript, healAll } from "./scripts.ts";
import type { Simulation } from "./simulation.ts";
import type { ExplanationActions } from "./slices/explanations.ts";
import type { InterventionsSlice } from "./slices/interventions.ts";
import type { NotificationActions } from "./slices/notifications.ts";
import type { SessionSlice } from "./slices/session.ts";

export type Interventions = ReturnType<typeof createInterventions>;

/**
 * The only ways to act on a run: lines of script, the lesson's presets, random trouble. Some of them begin a new run,
 * because they change what it consists of.
 */
export function createInterventions(
  simulation: Simulation,
  page: StoreApi<InterventionsSlice & SessionSlice>,
  { toast }: Pick<NotificationActions, "toast">,
  { findBadRun }: Pick<ExplanationActions, "findBadRun">,
  { link, record }: Pick<Queries, "link" | "record">,
  { open }: Pick<Opening, "open">,
) {
  /**
   * Opens a run in the place of the present one. What was done there stays with the run before, to which the browser's
   * way back leads.
   */
  const startNewRun = async (script: string, name: string): Promise<Rejection | null> => {
    const { replacedRuns } = page.getState();
    const [before, current] = await Promise.all([link().catch(() => undefined), record()]);
    const refusal = await open({ script, before });
    // Nobody wrote the lines of this script.
    if (refusal) return { why: withoutLine(refusal), line: 0 };
    page.setState({ replacedRuns: [...replacedRuns, { change: name, script: current.text }] });
    toast(`Started a new run (${name}). Undo takes you back.`);
    return null;
  };

  /** The same lesson and seed from the start, with other choices of what the run consists of. */
  const startWith = (
    manifest: Manifest,
    chosen: Readonly<Record<string, string>>,
  ): Promise<Rejection | null> => {
    const { settings } = simulation.live.getState();
    const parameters = { ...settings.parameters, ...chosen };
    const { seed } = page.getState();
    const names = manifest.parameters
      .filter(({ id }) => id in chosen)
      .map(({ id, label, values }) => {
        return `${label}: ${values.find(({ value }) => value === chosen[id])?.label ?? chosen[id]}`;
      });
    const script = freshScript(manifest.scenario, seed, manifest, { ...settings, parameters });
    return startNewRun(script, names.join(", "));
  };

  /**
   * Does what the lines say, at the playhead. Lines that choose what a run consists of begin a new one. Returns null, or
   * why nothing was done.
   */
  const act = async (text: string): Promise<Rejection | null> => {
    const reply = await simulation.request({ type: "act", text });
    const { manifest } = page.getState();
    return reply.type === "restart" && manifest
      ? startWith(manifest, reply.parameters)
      : refusalIn(reply);
  };

  const succeeded = (refusal: Rejection | null): boolean => {
    if (refusal) toast(asSentence(refusal), "wrong");
    return refusal === null;
  };

  /** Like {@link act}, and shows a refusal on the page. */
  const tryTo = async (text: string): Promise<boolean> => succeeded(await act(text));

  /** Sets the level of chaos mode. The faults that it injects are recorded in the script like the user's own. */
  const setChaosLevel = async (level: ChaosLevel): Promise<void> => {
    page.setState({ chaosLevel: level });
    succeeded(await simulation.attempt({ type: "chaos", level }));
  };

  /** Returns to the run that the current one replaced. */
  const restoreReplacedRun = async (): Promise<void> => {
    const { replacedRuns } = page.getState();
    const last = replacedRuns.at(-1);
    if (!last || !succeeded(await open({ script: last.script, plays: simulation.playing }))) return;
    page.setState({ replacedRuns: replacedRuns.slice(0, -1) });
    toast(`Undone: ${last.change}`);
  };

  return {
    act,
    tryTo,
    setChaosLevel,

    /** Heals every link, and restarts or resumes every node that's down. */
    async healAll(): Promise<void> {
      const lines = healAll(simulation.live.getState());
      if (lines === null) toast("Nothing is crashed or cut.");
      else await tryTo(lines);
    },

    /** Turns chaos mode off, or else undoes the last intervention, or else returns to the run that this one replaced. */
    async undo(): Promise<void> {
      const { chaosLevel, replacedRuns } = page.getState();
      const { undo } = simulation.live.getState().undo;
      // Chaos mode goes first, or it would inject an undone fault again.
      if (chaosLevel > 0) {
        await setChaosLevel(0);
        toast("Chaos mode is off.");
      } else if (undo !== null) {
        if (succeeded(await simulation.attempt({ type: "undo" }))) toast(`Undone: ${undo}`);
      } else if (replacedRuns.length > 0) await restoreReplacedRun();
      else toast("Nothing to undo.");
    },

    async redo(): Promise<void> {
      const { redo } = simulation.live.getState().undo;
      if (redo === null) toast("Nothing to redo.");
      else if (succeeded(await simulation.attempt({ type: "redo" }))) toast(`Redone: ${redo}`);
    },

    async preset(id: string): Promise<void> {
      const { manifest, seed } = page.getState();
      const preset = manifest?.presets.find((candidate) => candidate.id === id);
      if (!manifest || !preset?.opens) {
        succeeded(await simulation.attempt({ type: "preset", id }));
        return;
      }
      // A seed among the preset's own lines counts instead of the present one.
      const lines = [`scenario ${manifest.scenario}`, `seed ${seed}`, ...preset.opens, ""];
      succeeded(await startNewRun(lines.join("\n"), preset.label));
    },

    /** Opens the simulation that stands beside the open recording, by itself and from its start. */
    async openTwin(): Promise<void> {
      const [{ text }, before] = await Promise.all([record(), link()]);
      succeeded(await open({ script: text, changes: { twin: true }, before }));
    },

    /** Searches for a bad run with this rule off and all others on: that shows what the rule is for. */
    async findOutWhy(rule: string): Promise<void> {
      const { rules } = simulation.live.getState().settings;
      const lines = Object.entries(rules)
        .filter(([id, on]) => on === (id === rule))
        .map(([id, on]) => `rule ${id} ${on ? "off" : "on"}`);
      if (lines.length === 0 || (await tryTo(lines.join("; ")))) findBadRun();
    },
  };
}
