/** The `broadcast` and `g-set` workloads. In both, clients add elements to a set that every node eventually has. */
import type { Return } from "../../checker/online/history.ts";
import type { Violation } from "../../sdk/invariants.ts";
import { happens } from "../../sim/random.ts";
import { formatSpan, type Micros } from "../../sim/time.ts";
import type { WorkloadSettings } from "./settings.ts";
import { identityOf, stableLatency } from "./stable-latency.ts";
import { neighborsIn } from "./topology.ts";
import {
  isPossible,
  isSettled,
  oneFinalRead,
  withCall,
  withResult,
  type Update,
} from "./updates.ts";
import { quote, requestOf, serverOf, wrongAnswer } from "./wording.ts";
import { ACKNOWLEDGED, field, isList, operationSpec, type Workload } from "./workload.ts";

type SetWorkload = Workload<null, readonly Update[]>;

export function broadcast(settings: WorkloadSettings): SetWorkload {
  const topology = neighborsIn(settings.topology, settings.servers);
  return {
    ...setWorkload("broadcast", "message", "messages", settings),
    greetings: [{ type: "topology", topology }],
  };
}

export function gSet(settings: WorkloadSettings): SetWorkload {
  return setWorkload("add", "element", "value", settings);
}

/**
 * @param add - The type of the request that adds an element.
 * @param element - That request's field for the element.
 * @param elements - The field in which a read returns the set.
 */
function setWorkload(
  add: string,
  element: string,
  elements: string,
  { recovery }: WorkloadSettings,
): SetWorkload {
  return {
    operations: [operationSpec(add, "value"), operationSpec("read")],
    examples: [`${add} {value}`, "read"],
    memory: null,
    next: ({ random, unique }) =>
      happens(random, 0.5) ? { f: add, value: unique } : { f: "read" },
    final: oneFinalRead,
    request: ({ f, value }) => (f === add ? { type: f, [element]: value } : { type: f }),
    read: ({ f }, body) => (f === add ? ACKNOWLEDGED : field(body, elements, "an array", isList)),
    guarantee: {
      title: "Eventual delivery",
      eli5: "After the last fault, every node ends up with every acknowledged value, and with nothing else.",
      source: "Shapiro et al. 2011",
      start: [],
      called: withCall,
      returned(updates, answer, settled) {
        if (answer.f === add) return withResult(updates, answer);
        if (answer.outcome !== "ok") return updates;
        return (
          unexpectedElement(updates, answer) ??
          lostElement(updates, answer, settled, recovery) ??
          updates
        );
      },
    },
    metrics: [stableLatency],
  };
}

function unexpectedElement(updates: readonly Update[], read: Return): Violation | null {
  const unseen = new Set(updates.filter(isPossible).map(({ call }) => identityOf(call.value)));
  for (const element of read.answer as readonly unknown[]) {
    const identity = identityOf(element);
    if (unseen.delete(identity)) continue;
    const update = updates.find(({ call }) => identityOf(call.value) === identity);
    const start = `${requestOf(read)} returned ${quote(element)}`;
    if (!update) return wrongAnswer(read, "never sent", `${start}, which no client ever sent.`);
    if (isPossible(update))
      return wrongAnswer(read, "duplicate", `${start} twice, but each value may appear only once.`);
    const { result } = update;
    const sentence = `${start}, although ${serverOf(result!)} had told ${result!.client} that adding it failed.`;
    return wrongAnswer(read, "failed value", sentence, result!);
  }
  return null;
}

function lostElement(
  updates: readonly Update[],
  read: Return,
  settled: Micros,
  recovery: Micros,
): Violation | null {
  if (settled < 0) return null;
  const present = new Set((read.answer as readonly unknown[]).map(identityOf));
  const lost = updates.find(
    (update) => isSettled(update, read, settled) && !present.has(identityOf(update.call.value)),
  )?.result;
  if (!lost) return null;
  const sentence = `${serverOf(lost)} acknowledged ${quote(lost.value)}, but after ${formatSpan(recovery)} without any faults, it’s still missing from ${read.client}’s read from ${serverOf(read)}.`;
  return wrongAnswer(read, `lacks ${quote(lost.value)}`, sentence, lost);
}
