/** Finds the assumptions that fail, for the guarantee and for the published formulas. */
import {
  faultInStep,
  linkFault,
  nodeFault,
  type LinkLimits,
  type NodeState,
  type TraceEvent,
  type World,
} from "#sdk";
import type { Setting } from "./published.ts";
import { configIn } from "./selectors.ts";
import { boostIn, fanOutIn, limitIn, stopRuleIn, modeIn } from "./state.ts";

/** Returns the inputs of the formulas. They use the loss rate of the link from n1 to n2 for all links. */
export function settingIn({ nodes, settings, network }: World): Setting {
  return {
    n: nodes.length,
    mode: modeIn(settings),
    fanOut: Math.min(fanOutIn(settings), nodes.length - 1),
    loss: network.link(0, 1)?.conditions.loss ?? 0,
  };
}

/** A thousand members have a million links, so this lists only those that interventions changed, and one other. */
function* distinctLinks({ network }: World): Generator<readonly [number, number]> {
  yield [0, 1];
  yield* network.touched();
  yield [network.size - 1, network.size - 2];
}

/** Describes the first fault of these members or of the network, or returns null. */
export function faultAmong(
  world: World,
  members: readonly NodeState[],
  limits: LinkLimits,
): string | null {
  for (const { spec } of members) {
    const fault = nodeFault(world, spec.id);
    if (fault !== null) return fault;
  }
  if (world.network.partition !== null) return "the network is partitioned";
  for (const [from, to] of distinctLinks(world)) {
    const fault = linkFault(world, world.nodes[from]!.spec.id, world.nodes[to]!.spec.id, limits);
    if (fault !== null) return fault;
  }
  return null;
}

/** The formulas assume that all members run, that every exchange ends within its round, and that loss is uniform. */
export function formulaFault(world: World): string | null {
  const { round, spread } = configIn(world);
  const { loss } = settingIn(world);
  if (boostIn(world.settings) !== null) return "one round has a higher fan-out";
  if (loss === 1) return "every message is lost";
  for (const [from, to] of distinctLinks(world))
    if (world.network.link(from, to)!.conditions.loss !== loss)
      return "the links have different loss rates";
  return faultAmong(world, world.nodes, {
    maxDelay: (round - spread) / 2,
    maxLoss: 1,
    maxDuplication: 0,
  });
}

/** Returns a string that changes whenever an input of the formulas other than k does. */
export function settingKey(world: World): string {
  const { mode, fanOut, loss } = settingIn(world);
  return [mode, fanOut, boostIn(world.settings), loss, stopRuleIn(world.settings)].join(" ");
}

/** Records whether the formulas describe the newest update. */
export interface Fit {
  /** The inputs of the formulas when the update began. */
  readonly inputs: string;
  /** The first assumption that failed while the update was spreading, or null. */
  readonly fault: string | null;
}

const inputsOf = (world: World): string => `${settingKey(world)} ${limitIn(world.settings)}`;

/** Returns the fit of an update that begins now. */
export function startFit(world: World): Fit {
  const fault = formulaFault(world);
  return {
    inputs: inputsOf(world),
    fault: fault && `an assumption failed when the update began (${fault})`,
  };
}

/** Returns the fit after a step. Once the update is `finished`, faults no longer affect what was measured. */
export function fitAfter(
  fit: Fit,
  events: readonly TraceEvent[],
  world: World,
  finished: boolean,
): Fit {
  if (fit.fault !== null || !events.some(({ type }) => type === "intervention")) return fit;
  if (inputsOf(world) !== fit.inputs)
    return { ...fit, fault: "the settings or the loss rate changed after the update began" };
  const fault = finished ? null : faultInStep(events, world, formulaFault);
  return fault === null ? fit : { ...fit, fault };
}
