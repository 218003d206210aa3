/** Diagnoses too much work: bottlenecks, blocked threads, retry storms, caches that miss, and backlogs. */
import { numeral } from "../../../sim/text/plural.ts";
import { SECOND } from "../../../sim/time.ts";
import {
  componentNamed,
  isAutoscaled,
  settingsOf,
  sizeOf,
  type Component,
} from "../../design/design.ts";
import { phraseFor, phraseForNode } from "../../design/names.ts";
import { isBroker, isService, isStore, KINDS } from "../../design/kinds.ts";
import type { ComponentFigures } from "../../measure/status.ts";
import {
  awaitedFrom,
  isCongestion,
  shortList,
  notableFailures,
  ofKind,
  setOnWires,
  settingsOfWire,
  wiresInto,
} from "./facts.ts";
import { edit, type Finding, type Situation, type Suggestion } from "./finding.ts";

/** A saturated component has nothing to spare from this utilization on. */
const FULL = 0.97;
/** A cache counts as cold for this long after a restart, unless it already has a good hit rate. */
const WARM_UP = 4 * SECOND;
const MOST = { instances: 32, threads: 1_024, keys: 100_000 };

export function loadFindings(situation: Situation): Finding[] {
  const { design, status } = situation;
  // The status can be a moment older than the design, which may no longer have the root cause.
  const busy = busyComponents(situation).map((one) => ({
    one,
    root: componentNamed(design, status.saturated[one.name]!) ?? one,
  }));
  const roots = new Set(busy.map(({ root }) => root));
  return [
    ...retryStorm(situation),
    ...[...roots].map((root) => {
      const waiters = busy.flatMap((other) =>
        other.root === root && other.one !== root ? other.one : [],
      );
      return busy.some(({ one }) => one === root)
        ? overload(situation, root, waiters)
        : blocked(situation, waiters.at(-1)!, root);
    }),
    ...[...ofKind(design, "cache"), ...ofKind(design, "cdn")].flatMap((cache) =>
      misses(situation, cache),
    ),
    ...design.components
      .filter(({ kind }) => isBroker(kind))
      .flatMap((broker) => backlog(situation, broker)),
  ];
}

/** Returns the components whose threads are nearly all occupied, whether by work or by waiting. */
export function busyComponents({ design, status }: Situation): Component[] {
  return design.components.filter(({ name }) => Object.hasOwn(status.saturated, name));
}

/** Returns whether a saturated component is past its limit, as opposed to near it. */
function isOverloaded(situation: Situation, component: Component): boolean {
  const { utilization, waiting } = situation.status.recent.components[component.name]!;
  const { threads } = settingsOf(component, component.kind as "service");
  // A worker's line forms in its queue or log instead.
  const hasLine = component.kind === "worker" || waiting >= 2 * threads;
  return shedBy(situation, component) > 0 || (utilization! >= FULL && hasLine);
}

/** Counts the recent requests that failed for lack of room or time, at a component or on the way to it. */
function shedBy({ design, status }: Situation, root: Component): number {
  return notableFailures(status)
    .filter(
      ({ reason, component }) =>
        isCongestion(reason) && awaitedFrom(design, component).has(root.name),
    )
    .reduce((sum, { count }) => sum + count, 0);
}

function overload(situation: Situation, root: Component, waiters: readonly Component[]): Finding {
  const { design, status } = situation;
  const name = phraseFor(root);
  const figures = status.recent.components[root.name]!;
  const { threads, work } = settingsOf(root, root.kind as "service");
  const rivals = busyComponents(situation).filter(
    (one) => one !== root && status.saturated[one.name] === one.name,
  );
  const isLast = !rivals.some((one) => awaitedFrom(design, root.name).has(one.name));
  // Equally busy peers, such as shards, take turns as the status's bottleneck, so none of them gets the title.
  const isBottleneck =
    isLast && rivals.every((one) => awaitedFrom(design, one.name).has(root.name));
  const common = {
    topic: `load ${root.name}`,
    isMeasured: true,
    lesson: isStore(root.kind) ? "caching" : "load-balancing",
    suggestion: moreCapacity(situation, root, figures),
  } as const;
  const capacity =
    work === 0
      ? ""
      : ` Its threads and work time allow at most ${numeral(Math.round((threads * SECOND) / work))} calls per second per node.`;
  if (!isOverloaded(situation, root))
    return {
      ...common,
      rank: "strain",
      title: { five: `${name} is very busy`, student: `${name} is near its limit` },
      text: {
        five: `${name} hardly gets a break. If more people come, they’ll have to wait in line.`,
        student: `${name} has a node with hardly any threads to spare. Latency climbs steeply from here, because even a short burst has to wait in line.`,
        expert: `${name}’s busiest node is close to saturation, where queueing delay grows with utilization ρ like 1/(1 − ρ).${capacity}`,
      },
    };
  const others = shortList(waiters.map(phraseFor));
  const [is, its] = waiters.length === 1 ? ["looks", "its"] : ["look", "their"];
  const also = (text: string) => (waiters.length > 0 ? ` ${text}` : "");
  return {
    ...common,
    rank: isLast ? "bottleneck" : "overload",
    title: {
      five: `${name} can’t keep up`,
      student: `${name} is ${isBottleneck ? "the bottleneck" : "overloaded"}`,
    },
    text: {
      five: `Jobs come to ${name} faster than its helpers can finish them, so everyone has to wait.${also(`${others} can’t go on until ${name} is done.`)}`,
      student: `${name} gets as much work as its threads can handle, or more, so additional work has to wait or is turned away.${also(`${others} ${is} busy too, but ${its} threads are mostly waiting for ${name}.`)}`,
      expert: `${name}’s busiest node is saturated, so extra load only adds queueing delay and rejections.${capacity}${also(`The wait propagates to ${others} through blocking calls.`)}`,
    },
  };
}

function moreCapacity(
  situation: Situation,
  root: Component,
  figures: ComponentFigures,
): Suggestion | null {
  const { design } = situation;
  const name = phraseFor(root);
  const callers = wiresInto(design, root.name).map(({ from }) => componentNamed(design, from)!);
  const hashing = callers.find(
    (one) => one.kind === "balancer" && settingsOf(one, "balancer").algorithm === "hash",
  );
  const { threads } = settingsOf(root, root.kind as "service");
  if (hashing && figures.busy < 0.7 * threads * figures.nodes)
    return edit(
      "Send each job to whoever has the fewest.",
      `Switch ${phraseFor(hashing)} to least connections, because hashing sends a popular key to one instance.`,
      [`set ${hashing.name}.algorithm least-connections`],
    );
  // The factor is a power of two, so that the suggestion doesn't change with every sample.
  const finished = figures.calls * (1 - (figures.errorRate ?? 0)) - figures.growth;
  // Blocked callers hold back some of the load, which then shows up only as their own failures.
  const { served } = situation.status.recent;
  const shed = shedBy(situation, root);
  const demand = Math.max(figures.calls / Math.max(1, finished), 1 + shed / Math.max(1, served));
  const factor = [2, 4].find((one) => demand / one < 0.75) ?? 8;
  if (isAutoscaled(root)) {
    const { max } = settingsOf(root, "service");
    return figures.nodes < max ? null : raise(root, "max", max, factor);
  }
  if (isService(root.kind)) return raise(root, "instances", sizeOf(root), factor);
  const readers = callers.filter(({ kind }) => kind === "service");
  const isMostlyRead = ofKind(design, "users").every(
    (users) => settingsOf(users, "users").writes < 0.5,
  );
  const isFirstCache = !design.components.some(({ name, kind }) => [name, kind].includes("cache"));
  if (isStore(root.kind) && isMostlyRead && readers.length > 0 && isFirstCache)
    return edit(
      `Keep copies of the answers, so ${name} gets fewer questions.`,
      `Add a cache, so that repeated reads don’t reach ${name}.`,
      ['add cache cache label="Cache"', ...readers.map((one) => `wire ${one.name} cache`)],
    );
  return raise(root, "threads", threads, factor);
}

function raise(
  component: Component,
  id: "instances" | "max" | "threads",
  now: number,
  factor: number,
): Suggestion | null {
  const next = Math.min(factor * now, id === "threads" ? MOST.threads : MOST.instances);
  const words = id === "max" ? "maximum instances" : id;
  return edit(
    `Give ${phraseFor(component)} more helpers.`,
    `Raise ${phraseFor(component)}’s ${words} from ${now} to ${numeral(next)}.`,
    next > now ? [`set ${component.name}.${id} ${next}`] : [],
  );
}

/** Describes a service whose threads are all waiting for a component that has threads to spare. */
function blocked(situation: Situation, waiter: Component, root: Component): Finding {
  const [name, cause] = [phraseFor(waiter), phraseFor(root)];
  const isFull = isOverloaded(situation, waiter);
  return {
    topic: `load ${root.name}`,
    rank: isFull ? "bottleneck" : "strain",
    isMeasured: true,
    title: {
      five: `${name} keeps waiting for ${cause}`,
      student: `${cause} is holding up ${name}`,
    },
    text: {
      five: `Each helper at ${name} asks ${cause} a question and then just stands there until the answer comes. Hardly anyone is left to take new jobs.`,
      student: `${name} is running out of threads, but not because of its own work. Each thread spends most of its time waiting for ${cause}.`,
      expert: `Blocking calls are exhausting ${name}’s thread pool. By Little’s law, the threads in use equal the call rate times the latency, most of which is spent waiting for ${cause}.`,
    },
    lesson: "microservices",
    suggestion: edit(
      "Let the helpers do other jobs while they wait.",
      `Make ${name} release its thread during calls.`,
      [`set ${waiter.name}.blocking no`],
    ),
  };
}

/** A storm is a wire on which at least a quarter of the attempts are retries, in front of a busy component. */
function retryStorm(situation: Situation): Finding[] {
  const { design, status } = situation;
  const busy = busyComponents(situation);
  const wire = design.wires.find(({ from, to }) => {
    const { attempts = 0, retries = 0 } = status.recent.components[from]?.wires[to] ?? {};
    const behind = awaitedFrom(design, to);
    return retries >= Math.max(20, attempts / 4) && busy.some(({ name }) => behind.has(name));
  });
  if (!wire) return [];
  const [from, to] = [phraseForNode(design, wire.from), phraseForNode(design, wire.to)];
  const unlimited = design.wires.filter((one) => {
    const { retries, budget } = settingsOfWire(design, one);
    return retries > 0 && budget > 0.1;
  });
  return [
    {
      topic: "retries",
      rank: "storm",
      isMeasured: true,
      title: {
        five: "Asking again makes it worse",
        student: "Retries are feeding the overload",
        expert: "A retry storm is amplifying the load",
      },
      text: {
        five: `When ${to} doesn’t help, ${from} asks again and again. That makes the line even longer, so even more people have to ask again.`,
        student: `Calls from ${from} to ${to} fail under load, and each failure is retried. This retry storm adds work just when there’s no room for it, so it can outlast whatever started it.`,
        expert: `At least a quarter of the attempts from ${from} to ${to} are retries, and they land on a saturated component. Retries multiply across layers, and the feedback can become a metastable failure.`,
      },
      lesson: "circuit-breaker",
      suggestion: edit(
        "Only let a few people ask again.",
        "Give each wire that retries a retry budget of 10%.",
        setOnWires(design, unlimited, "budget", "10%"),
      ),
    },
  ];
}

/** Reports a cache that was restarted or added, or whose misses land on a busy component. */
function misses(situation: Situation, cache: Component): Finding[] {
  const { design, status } = situation;
  const { hitRate = null, uptime = null } = status.recent.components[cache.name] ?? {};
  if (hitRate === null || uptime === null) return [];
  const name = phraseFor(cache);
  const users =
    cache.kind === "cdn" ? [cache.name] : wiresInto(design, cache.name).map(({ from }) => from);
  const origin = busyComponents(situation).find(
    (one) =>
      one !== cache &&
      users.some((user) => user !== one.name && awaitedFrom(design, user).has(one.name)),
  );
  const common = { topic: `cache ${cache.name}`, isMeasured: true, lesson: "caching" } as const;
  const isRestarted = uptime < status.time - SECOND;
  const isCold = isRestarted ? uptime < WARM_UP : origin !== undefined && uptime < WARM_UP / 2;
  if (isCold && hitRate < 0.8)
    return [
      {
        ...common,
        rank: origin ? "cache" : "strain",
        title: { five: `${name} is starting from nothing`, student: `${name} is cold` },
        text: {
          five: `${name} just started with no answers saved. It has to collect them one by one before it’s much help.`,
          student: `${name} has a node that just started empty. Until it fills up, reads miss and go to whatever is behind it.`,
          expert: `A node of ${name} just started empty, so its compulsory misses go to the origin. Concurrent misses for one key aren’t coalesced, which can cause a stampede.`,
        },
        suggestion: null,
      },
    ];
  if (!origin || hitRate >= 0.5) return [];
  const { size, ttl } = settingsOf(cache, "cache");
  const keys = Math.max(...ofKind(design, "users").map((one) => settingsOf(one, "users").keys));
  const bigger = Math.min(MOST.keys, keys);
  return [
    {
      ...common,
      rank: "cache",
      title: { five: `${name} rarely has the answer`, student: `${name} misses most reads` },
      text: {
        five: `${name} is supposed to save ${phraseFor(origin)} some work, but it usually doesn’t have what people ask for.`,
        student: `Fewer than half of the reads find their key in ${name}, so it does little to protect ${phraseFor(origin)}.`,
        expert: `${name}’s hit rate is below 50% while ${phraseFor(origin)} is near saturation. Capacity, time to live, key skew, and invalidations bound the hit rate.`,
      },
      suggestion:
        size * sizeOf(cache) < keys
          ? edit(
              `Give ${name} more room.`,
              `Raise ${name}’s capacity to ${numeral(bigger)} keys.`,
              [`set ${cache.name}.size ${bigger}`],
            )
          : edit(
              `Let ${name} keep its answers longer.`,
              `Raise ${name}’s time to live to 10 seconds.`,
              ttl < 10 * SECOND ? [`set ${cache.name}.ttl 10s`] : [],
            ),
    },
  ];
}

/** Reports a broker that holds at least half a second's worth of messages. */
function backlog({ design, status }: Situation, broker: Component): Finding[] {
  const figures = status.recent.components[broker.name];
  if (!figures || figures.waiting < Math.max(20, figures.rate / 2)) return [];
  const name = phraseFor(broker);
  const isShrinking = figures.growth < 0;
  const worker = design.wires
    .filter(({ from }) => from === broker.name)
    .map(({ to }) => componentNamed(design, to)!)
    .find((one) => Object.hasOwn(status.saturated, one.name));
  const isLog = broker.kind === "log";
  const limit = isLog
    ? " A consumer group handles one message at a time per partition, however many threads it has."
    : "";
  return [
    {
      topic: `backlog ${broker.name}`,
      rank: isShrinking ? "strain" : "backlog",
      isMeasured: true,
      title: isShrinking
        ? { five: `The pile at ${name} is shrinking`, student: `${name}’s backlog is shrinking` }
        : { five: `Jobs are piling up at ${name}`, student: `Messages are piling up in ${name}` },
      text: isShrinking
        ? {
            five: "The helpers are catching up, but new jobs still have to wait behind the old ones.",
            student:
              "The workers are catching up, but a new message still has to wait behind the older ones.",
            expert:
              "The backlog drains at the consumers’ throughput minus the arrival rate, and the delivery delay stays high until it’s gone.",
          }
        : {
            five: `${name} says “Got it!” right away, but the jobs aren’t getting done as fast as they come in.`,
            student: `${name} confirms each message as soon as it’s stored, so the delay is hidden from users, but the messages aren’t being processed as fast as they arrive.${limit}`,
            expert: `Consumer throughput isn’t above the arrival rate, so the lag persists or grows until the ${isLog ? "retention limit drops" : "capacity limit rejects"} messages.${limit}`,
          },
      lesson: KINDS[broker.kind].lesson,
      suggestion:
        worker && !isShrinking && !isAutoscaled(worker)
          ? raise(worker, "instances", sizeOf(worker), 2)
          : null,
    },
  ];
}
