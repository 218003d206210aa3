/** Turns faults into script lines, by playing the run to find the right nodes and moments. */
import {
  MILLISECOND,
  SECOND,
  type Micros,
  type NodeState,
  type TraceEvent,
  type World,
} from "#sdk";
import type { Intervention, TimedIntervention } from "../../sim/intervention.ts";
import { formatStep } from "../../sim/script-text.ts";
import { formatDuration } from "../../sim/time.ts";
import { componentNamed, componentOfNode, settingsOf, type Design } from "../design/design.ts";
import type { ServerSettings } from "../design/kinds.ts";
import type { Trial } from "../grading/trial.ts";
import type { SandboxNode } from "../nodes.ts";
import { memoryOf } from "../parts/component.ts";
import type { SandboxMessage } from "../parts/contract.ts";
import type { SandboxScenario } from "../scenario.ts";
import type { Store } from "../stores/store.ts";
import type { Combination } from "./combinations.ts";
import type { Cue, Fault, Target } from "./faults.ts";

/** How long a pause, a cut, a partition, or a slowdown lasts. */
export const OUTAGE = 3 * SECOND;
/** How long a node that restarts is down. It's long enough for a failover to begin. */
export const DOWNTIME = SECOND;
/** How many times longer a slow component's work takes. */
export const SLOWDOWN = 5;
/** The time between staggered faults. An election or a failover takes less than this. */
const STAGGER = 1_200 * MILLISECOND;
/** How long the first fault waits for its cue. */
const CUE_TIMEOUT = SECOND;
/** The highest value of a `work` setting. */
const MAX_WORK = 10 * SECOND;

/** A fault at a definite time and place. */
export interface AimedFault {
  readonly fault: Fault;
  /** When it begins, in simulated µs. */
  readonly at: Micros;
  /** The nodes that it hits. For a cut, the caller comes first. It's empty for a slowdown or a region. */
  readonly nodes: readonly string[];
  /** The interventions that begin and end it. */
  readonly steps: readonly TimedIntervention[];
}

/**
 * Injects some faults into a trial, starting at its present moment, and plays it until the last one begins. Returns the
 * faults in time order, or null if one of them has nothing to hit, such as the leader of a store that has none.
 */
export function inject(trial: Trial, { faults, staggered }: Combination): AimedFault[] | null {
  const cued = awaitCue(trial, faults[0]!);
  const first = trial.world.time;
  const aimed: AimedFault[] = [];
  for (const [i, fault] of faults.entries()) {
    trial.playTo(first + (staggered ? i * STAGGER : 0));
    const taken = aimed.flatMap(({ nodes }) => nodes.slice(-1));
    const next = aim(trial.world, fault, taken, cued);
    if (next === null) return null;
    aimed.push(next);
    // Simultaneous faults are all aimed first, so that each one sees the same leader.
    if (staggered) trial.act(linesOf([next]));
  }
  if (!staggered) trial.act(linesOf(aimed));
  return aimed;
}

/** Returns the interventions of some faults in time order, after any others that are due at the same time. */
export function stepsOf(
  faults: readonly AimedFault[],
  others: readonly TimedIntervention[] = [],
): TimedIntervention[] {
  return [...others, ...faults.flatMap(({ steps }) => steps)].sort((a, b) => a.at - b.at);
}

function linesOf(faults: readonly AimedFault[]): string {
  return stepsOf(faults).map(formatStep).join("\n");
}

/**
 * Plays to the end of the millisecond that has a fault's cue, and returns the node that gave it. Returns null if the
 * fault has no cue or the cue doesn't come.
 */
function awaitCue(trial: Trial, fault: Fault): string | null {
  if (!("cue" in fault)) return null;
  const { world } = trial;
  const { target, cue } = fault;
  const nodeOf = cueMatcher(designOf(world), target.component, cue);
  const eligible = candidates(world, target).map(({ spec }) => spec.id);
  const cued: string[] = [];
  trial.onEvent = (event) => {
    const node = nodeOf(event);
    // Only a leader confirms writes, so a follower takes its cue from the leader.
    if (node !== null && (target.role === "follower" || eligible.includes(node))) cued.push(node);
  };
  const limit = world.time + CUE_TIMEOUT;
  while (cued.length === 0 && world.time < limit) trial.playTo(world.time + MILLISECOND);
  trial.onEvent = null;
  return cued[0] ?? null;
}

/** Returns the design at the present moment of a run. */
export function designOf(world: World): Design {
  return (world.network.scenario as SandboxScenario).design;
}

/** Returns a function that gives the component's node that an event is a cue for, or null if the event is no cue. */
function cueMatcher(design: Design, name: string, cue: Cue): (event: TraceEvent) => string | null {
  const own = (node: string | null): string | null =>
    node !== null && componentOfNode(node) === name ? node : null;
  if (cue !== "sent") {
    const logged = cue === "confirmed" ? "confirmed" : "message-started";
    return (event) => (event.type === "log" && event.data.name === logged ? own(event.node) : null);
  }
  const callees = design.wires.filter(({ from }) => from === name).map(({ to }) => to);
  const provider = callees.find((callee) => componentNamed(design, callee)!.kind === "external");
  return (event) => {
    if (event.type !== "send") return null;
    const message = event.data.message as SandboxMessage;
    if (message.type !== "Call" || message.operation.f === "read") return null;
    // A component that calls nothing is hit while a write is on its way to it.
    if (callees.length === 0) return own(event.peer);
    return provider === undefined || event.peer === provider ? own(event.node) : null;
  };
}

/** Returns the running nodes that fit a target. */
function candidates(world: World, { component, role, region }: Target): NodeState[] {
  const running = world.nodes.filter(({ spec, status, stateName }) => {
    const { config, kind } = spec as SandboxNode;
    const isMember = config.component === component && config.kind === kind && !config.removed;
    return isMember && status === "up" && stateName !== "stopped";
  });
  const termOf = (node: NodeState): number =>
    (memoryOf(node) as Store<ServerSettings> | null)?.authority?.term ?? -1;
  const leaders =
    role === "instance"
      ? []
      : running
          .filter((node) => termOf(node) >= 0)
          .toSorted((a, b) => termOf(b) - termOf(a))
          .slice(0, 1);
  if (role === "leader") return leaders;
  return running.filter(
    (node) =>
      node !== leaders[0] && (region === null || (node.spec as SandboxNode).region === region),
  );
}

/**
 * @param taken - The nodes that earlier faults have hit.
 * @param preferred - The node to hit if it fits the target.
 */
function aim(
  world: World,
  fault: Fault,
  taken: readonly string[],
  preferred: string | null,
): AimedFault | null {
  const at = world.time;
  const lasting = (nodes: string[], span: Micros, begin: Intervention, end: Intervention) => ({
    fault,
    at,
    nodes,
    steps: [
      { at, what: begin },
      { at: at + span, what: end },
    ],
  });
  const specs = world.nodes
    .map(({ spec }) => spec as SandboxNode)
    .filter((one) => !one.config.removed);
  const partition = (nodes: string[], ...sides: SandboxNode[][]): AimedFault | null => {
    const groups = sides.map((side) => side.map(({ id }) => id));
    return groups.some((group) => group.length === 0)
      ? null
      : lasting(nodes, OUTAGE, { type: "partition", groups }, { type: "heal", link: null });
  };
  if (fault.type === "region") {
    const inside = specs.filter(({ region }) => region === fault.component);
    return partition(
      [],
      inside,
      specs.filter((spec) => !inside.includes(spec)),
    );
  }
  if (fault.type === "slow") {
    const component = componentNamed(designOf(world), fault.component);
    const { work = 0 } = component
      ? (settingsOf(component, component.kind) as { work?: Micros })
      : {};
    const set = (value: Micros): Intervention => ({
      type: "edit",
      line: `set ${fault.component}.work ${formatDuration(value)}`,
    });
    const slower = work * SLOWDOWN;
    return work === 0 || slower > MAX_WORK ? null : lasting([], OUTAGE, set(slower), set(work));
  }
  const pick = (target: Target): string | undefined => {
    const ids = candidates(world, target).map(({ spec }) => spec.id);
    const free = ids.filter((id) => !taken.includes(id));
    return free.find((id) => id === preferred) ?? free[0];
  };
  const node = pick(fault.target);
  if (node === undefined) return null;
  switch (fault.type) {
    case "crash":
      return { fault, at, nodes: [node], steps: [{ at, what: { type: "crash", node } }] };
    case "restart":
      return lasting(
        [node],
        DOWNTIME,
        { type: "crash", node },
        { type: "restart", node, wiped: false },
      );
    case "pause":
      return lasting([node], OUTAGE, { type: "pause", node }, { type: "resume", node });
    case "isolate": {
      const store = specs.filter(({ config }) => config.component === fault.target.component);
      return partition(
        [node],
        store.filter(({ id }) => id === node),
        store.filter(({ id }) => id !== node),
      );
    }
    case "cut": {
      const from = pick({ component: fault.caller, role: "instance", region: null });
      if (from === undefined) return null;
      const link = { from, to: node, both: true };
      return lasting([from, node], OUTAGE, { type: "cut", link }, { type: "heal", link });
    }
  }
}
