/** Finds the components that are out of threads, and the ones that are to blame. */
import type { NodeState, World } from "#sdk";
import { isBroker, type SettingsOf } from "../design/kinds.ts";
import type { Caller } from "../parts/caller.ts";
import { memoryOf } from "../parts/component.ts";
import type { NodeConfig } from "../parts/config.ts";
import type { Figures, Status } from "./status.ts";

/** A component counts as saturated from this utilization on. */
const SATURATED = 0.85;
/** So does one with at least this many queued calls, and two per thread, because the average lags behind a surge. */
const LONG_QUEUE = 20;

/** With fewer busy threads than this, a snapshot of what they're doing is too noisy to use. */
const ENOUGH_THREADS = 8;

type Config = NodeConfig<Partial<SettingsOf<"service">>>;

export function saturationOf(
  { components }: Figures,
  { nodes }: World,
): Pick<Status, "bottleneck" | "saturated"> {
  const configs = new Map(
    nodes
      .map(({ spec }) => spec.config as Config)
      .filter(({ removed }) => !removed)
      .map((config) => [config.component, config]),
  );
  // A queue or a log answers immediately, so the workers behind it don't hold up its callers.
  const callsOf = (name: string) =>
    isBroker(configs.get(name)!.kind) ? [] : Object.entries(components[name]!.wires);
  const utilization = (name: string) => components[name]!.utilization ?? 0;
  const isSaturated = (name: string): boolean =>
    utilization(name) >= SATURATED ||
    components[name]!.waiting >=
      Math.max(LONG_QUEUE, 2 * (configs.get(name)!.settings.threads ?? Infinity));

  const rootOf = (name: string): string => {
    const calls = callsOf(name).sort(([, a], [, b]) => b.open - a.open);
    const waiting = calls.reduce((sum, [, { open }]) => sum + open, 0);
    const blocks = configs.get(name)!.settings.blocking === "yes";
    const working = components[name]!.busy - (blocks ? waiting : 0);
    const stuckOn = blocks ? stuckOnNow(nodes, name) : undefined;
    if (stuckOn !== undefined) return rootOf(stuckOn);
    const isOwnLimit = !blocks && isSaturated(name);
    return calls[0] && waiting > working && !isOwnLimit ? rootOf(calls[0][0]) : name;
  };

  // A saturated component also fills the threads of its callers, so the bottleneck is the one that is farthest along.
  const saturated = Object.keys(components).filter(isSaturated);
  const isHeldUp = (name: string): boolean => {
    const behind = new Set([name]);
    for (const caller of behind) for (const [callee] of callsOf(caller)) behind.add(callee);
    return saturated.some((other) => other !== name && behind.has(other));
  };
  const [last] = saturated
    .filter((name) => !isHeldUp(name))
    .sort((a, b) => utilization(b) - utilization(a));
  return {
    bottleneck: last === undefined ? null : rootOf(last),
    saturated: Object.fromEntries(saturated.map((name) => [name, rootOf(name)])),
  };
}

/** Returns the callee that nearly all of a service's busy threads are waiting for right now, before averages show it. */
function stuckOnNow(nodes: readonly NodeState[], service: string): string | undefined {
  let busy = 0;
  const open = new Map<string, number>();
  for (const node of nodes) {
    const { component, removed } = node.spec.config as Config;
    const memory = component === service && !removed ? memoryOf(node) : null;
    busy += memory?.load(0).busy ?? 0;
    for (const channel of (memory as { readonly caller?: Caller } | null)?.caller?.channels ?? [])
      open.set(channel.config.to, (open.get(channel.config.to) ?? 0) + channel.open.size);
  }
  return busy < ENOUGH_THREADS
    ? undefined
    : [...open].find(([, calls]) => calls >= 0.8 * busy)?.[0];
}
