/** Sizes an imported design so that it starts out healthy. A diagram says nothing about traffic, threads, or timeouts. */
import { plural } from "../../sim/text/plural.ts";
import {
  componentNamed,
  labelOf,
  regionOf,
  settingsOf,
  sizeOf,
  type Component,
  type Design,
  type Wire,
} from "../design/design.ts";
import { applyEdit } from "../design/edit.ts";
import { isBroker, isService, isStore } from "../design/kinds.ts";
import { resolve } from "../design/settings.ts";
import { wireDefaults } from "../design/wires.ts";

/** The highest utilization that the estimates allow, which leaves room for random bursts. */
const UTILIZATION = 0.4;
const MAX_THREADS = 1_024;
/** The time that a timeout allows for unusually slow work, in seconds. */
const SLACK = 0.75;
const MICROS = 1e6;

/**
 * Returns the design with enough threads, long enough timeouts, and no more traffic than its stores can take.
 * @param adjustable - The names of the components that may change. A setting that has a value never changes.
 */
export function sized(
  start: Design,
  adjustable: ReadonlySet<string>,
): { design: Design; notes: string[] } {
  let design = start;
  const notes: string[] = [];
  const free = (id: string, test: (component: Component) => boolean) =>
    design.components.filter((one) => adjustable.has(one.name) && test(one) && !(id in one.values));

  const before = estimatesFor(design);
  const excess = Math.max(...design.components.map((one) => before.pressureOn(one))) / UTILIZATION;
  for (const users of excess > 1 ? free("rate", ({ kind }) => kind === "users") : []) {
    const rate = Math.max(1, Math.floor(settingsOf(users, "users").rate / excess));
    design = applyEdit(design, `set ${users.name}.rate ${rate}`);
    notes.push(
      `Traffic from ${labelOf(users)} starts at ${plural(rate, "{n} request", "{n} requests")} per second, which this design can handle.`,
    );
  }

  const { busyThreads, latencyOf } = estimatesFor(design);
  const enlarged = free("threads", ({ kind }) => isService(kind)).flatMap((service) => {
    const needed = busyThreads(service) / UTILIZATION;
    if (needed <= settingsOf(service, "service").threads) return [];
    const threads = Math.min(MAX_THREADS, 16 * Math.ceil(needed / 16));
    design = applyEdit(design, `set ${service.name}.threads ${threads}`);
    return `${labelOf(service)} (${threads})`;
  });
  if (enlarged.length > 0)
    notes.push(`To keep up with the traffic, these get more threads: ${enlarged.join(", ")}.`);

  const slow = design.wires.filter((wire) => {
    const needed = 2 * latencyOf(componentNamed(design, wire.to)!) + SLACK;
    const { kind } = componentNamed(design, wire.to)!;
    if (
      !adjustable.has(wire.from) ||
      "timeout" in wire.values ||
      kind === "cache" ||
      kind === "registry"
    )
      return false;
    if (needed * MICROS <= settingsOfWire(design, wire).timeout) return false;
    design = applyEdit(
      design,
      `set ${wire.from}>${wire.to}.timeout ${Math.min(60, Math.ceil(needed))}s`,
    );
    return true;
  });
  if (slow.length > 0)
    notes.push(
      `${plural(slow.length, "One wire gets a longer timeout", "{n} wires get longer timeouts")}, to allow for the chain of calls that follows.`,
    );
  return { design, notes };
}

/** Estimates each component's load. It assumes that every read misses every cache, so it errs on the high side. */
function estimatesFor(design: Design) {
  const named = (name: string) => componentNamed(design, name)!;
  const wiresFrom = ({ name }: Component) =>
    design.wires.filter(({ from, to }) => from === name && named(to).kind !== "registry");
  const workOf = (component: Component) =>
    isService(component.kind) || isStore(component.kind) || component.kind === "external"
      ? settingsOf(component, component.kind).work / MICROS
      : 0;

  /** Returns the seconds that one call takes. */
  const latencyOf = memoized((component): number => {
    if (isBroker(component.kind)) return 0;
    const calls = wiresFrom(component).map(({ to }) => {
      const callee = named(to);
      const isFar = callee.regions.some((region) => region !== (regionOf(component, 0) ?? region));
      return latencyOf(callee) + (isFar ? 0.07 * callee.regions.length : 0);
    });
    return isService(component.kind)
      ? calls.reduce((sum, call) => sum + call, workOf(component))
      : Math.max(workOf(component), ...calls);
  });

  const flow = (request: "read" | "write") => {
    const carries = (wire: Wire) => ["all", request].includes(settingsOfWire(design, wire).on);
    const rateOf = memoized((component): number => {
      if (component.kind === "users") {
        const { rate, writes } = settingsOf(component, "users");
        return rate * (request === "write" ? writes : 1 - writes);
      }
      const incoming = design.wires.filter((wire) => wire.to === component.name && carries(wire));
      return incoming.reduce((sum, { from }) => {
        const caller = named(from);
        // A caller that prefers its own region or routes by key may send almost everything over one wire.
        const byKey =
          caller.values["algorithm"] === "hash" || wiresFrom(caller)[0]?.values["pick"] === "hash";
        const splits =
          !isService(caller.kind) && caller.kind !== "log" && caller.regions.length === 0 && !byKey;
        return (
          sum +
          rateOf(caller) / (splits ? Math.max(1, wiresFrom(caller).filter(carries).length) : 1)
        );
      }, 0);
    });
    return rateOf;
  };
  const [reads, writes] = [flow("read"), flow("write")];
  const rateOf = (component: Component) => reads(component) + writes(component);
  /** Returns the average number of occupied threads on one instance. */
  const busyThreads = (service: Component) =>
    (rateOf(service) * latencyOf(service)) / sizeOf(service);

  /** Returns the fraction of a component's capacity that is used, where more threads can't raise that capacity. */
  const pressureOn = (component: Component): number => {
    const { kind } = component;
    if (isService(kind)) return busyThreads(component) / MAX_THREADS;
    if (isStore(kind))
      return (rateOf(component) * workOf(component)) / settingsOf(component, kind).threads;
    if (kind === "gateway") return rateOf(component) / settingsOf(component, kind).limit;
    if (kind !== "log") return 0;
    const slowest = Math.max(0, ...wiresFrom(component).map(({ to }) => latencyOf(named(to))));
    // The most popular key alone is about a tenth of the traffic, and it stays in one partition.
    return rateOf(component) * slowest * (0.1 + 0.9 / settingsOf(component, kind).partitions);
  };
  return { latencyOf, busyThreads, pressureOn };
}

function settingsOfWire(design: Design, { from, to, values }: Wire) {
  const kindOf = (name: string) => componentNamed(design, name)!.kind;
  return resolve(wireDefaults(kindOf(from), kindOf(to)), values);
}

function memoized(compute: (component: Component) => number): (component: Component) => number {
  const known = new Map<string, number>();
  return (component) => {
    if (!known.has(component.name)) known.set(component.name, compute(component));
    return known.get(component.name)!;
  };
}
