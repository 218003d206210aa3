/** The faults that the search can inject. They name roles instead of nodes, so interchangeable instances count once. */
import { componentNamed, regionOf, sizeOf, type Component, type Design } from "../design/design.ts";
import { isBroker, isService, isStore, KINDS, type Kind } from "../design/kinds.ts";

/** One of a component's nodes. Which one it is depends on the state of the run when the fault begins. */
export interface Target {
  readonly component: string;
  /** A component without a leader has only instances. */
  readonly role: "leader" | "follower" | "instance";
  /** Limits the choice to the nodes in one region. Null allows any node. */
  readonly region: string | null;
}

/**
 * The moment that a fault waits for, because that is when it does the most damage: a store has just confirmed a write,
 * a worker has just started on a message, or a write has just been sent on to another component.
 */
export type Cue = "confirmed" | "started" | "sent";

/** One thing that goes wrong, including its repair. Only `crash` is permanent. */
export type Fault =
  /** `isolate` cuts a store's node off from the rest of the store, while its callers can still reach it. */
  | {
      readonly type: "crash" | "restart" | "pause" | "isolate";
      readonly target: Target;
      readonly cue: Cue;
    }
  /** Cuts the link between one node of `caller` and the target. */
  | { readonly type: "cut"; readonly caller: string; readonly target: Target }
  | { readonly type: "slow"; readonly component: string }
  | { readonly type: "region"; readonly component: string };

/** Returns every single fault that applies to a design, starting with those that are most likely to teach something. */
export function faultsOf(design: Design): Fault[] {
  const reached = reachedByUsers(design);
  const used = design.components.filter(({ name }) => reached.has(name));
  const components = used
    .filter(({ kind }) => kind !== "users")
    .toSorted((a, b) => rank(a.kind) - rank(b.kind));
  const atNodes = (type: "crash" | "restart" | "pause" | "isolate", among = components): Fault[] =>
    among.flatMap((component) =>
      targetsOf(component).flatMap((target) =>
        cuesOf(component.kind).map((cue) => ({ type, target, cue })),
      ),
    );
  const regions = new Set(used.flatMap((component) => component.regions));
  return [
    ...atNodes("crash"),
    ...[...regions].map((component): Fault => ({ type: "region", component })),
    ...atNodes(
      "isolate",
      components.filter((one) => isStore(one.kind) && sizeOf(one) > 1),
    ),
    ...atNodes("pause"),
    ...components
      .filter(({ kind }) => "work" in KINDS[kind].settings)
      .map(({ name }): Fault => ({ type: "slow", component: name })),
    ...atNodes("restart"),
    // The users' own connection isn't part of the design, so it's never cut.
    ...design.wires
      .filter(({ from }) => components.some(({ name }) => name === from))
      .map(({ from, to }): Fault => ({
        type: "cut",
        caller: from,
        target: targetsOf(componentNamed(design, to)!)[0]!,
      })),
  ];
}

/** Returns the name of the component or region that a fault hits. */
export function componentOf(fault: Fault): string {
  return "target" in fault ? fault.target.component : fault.component;
}

function reachedByUsers({ components, wires }: Design): ReadonlySet<string> {
  const reached = new Set(
    components.filter(({ kind }) => kind === "users").map(({ name }) => name),
  );
  for (const name of reached) for (const { from, to } of wires) if (from === name) reached.add(to);
  return reached;
}

/** Puts the components that hold data first, and those that always have a single node last. */
function rank(kind: Kind): number {
  if (isStore(kind)) return 0;
  if (isService(kind)) return 1;
  if (kind === "cache") return 2;
  return isBroker(kind) ? 3 : 4;
}

function targetsOf(component: Component): Target[] {
  const { name, kind } = component;
  const size = sizeOf(component);
  const regions = [...new Set(Array.from({ length: size }, (_, i) => regionOf(component, i)))];
  const inEachRegion = (role: Target["role"]): Target[] =>
    regions.map((region) => ({ component: name, role, region }));
  return (kind === "sql" || kind === "raft") && size > 1
    ? [{ component: name, role: "leader", region: null }, ...inEachRegion("follower")]
    : inEachRegion("instance");
}

function cuesOf(kind: Kind): Cue[] {
  if (isStore(kind)) return ["confirmed"];
  return kind === "worker" ? ["started", "sent"] : ["sent"];
}
