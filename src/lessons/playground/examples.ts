/** What really comes to a node of some kind, taken from runs of the lesson itself. */
import type { Message, NodeId, Operation } from "../../sim/behavior.ts";
import { emptyScript } from "../../sim/intervention.ts";
import { randomFaults } from "../../sim/random-faults.ts";
import { Run } from "../../sim/run.ts";
import type { LessonScenario } from "../../sdk/lesson-scenario.ts";
import type { Settings } from "../../sim/settings.ts";
import { SECOND } from "../../sim/time.ts";

interface Example {
  readonly from: NodeId;
  readonly message: Message;
}

export interface Examples {
  /** Messages by the receiver's kind and their type, in the order in which they came. */
  readonly messages: ReadonlyMap<string, readonly Example[]>;
  /** What clients asked for, by the operation's name. */
  readonly requests: ReadonlyMap<string, Operation>;
}

/** So long are the runs that examples are taken from. The first is a quiet one. */
const LENGTH = 12 * SECOND;
const SEEDS = [1, 2, 3];
/** So many messages of one type are kept of each run. */
const KEPT = 12;

/** @param settings under which the lesson is played. */
export function examplesOf(scenario: LessonScenario, settings: Settings): Examples {
  const kinds = new Map(scenario.nodes.map(({ id, kind }) => [id, kind]));
  const messages = new Map<string, Example[]>();
  const requests = new Map<string, Operation>();
  for (const seed of SEEDS) {
    const steps = seed === SEEDS[0] ? [] : randomFaults(scenario, seed, LENGTH);
    const run = new Run(scenario, { ...emptyScript(scenario.id, seed), ...settings, steps });
    run.seek(LENGTH);
    const kept = new Map<string, number>();
    for (const event of run.events(1, run.world.lastEvent)) {
      if (event.type === "call") {
        const { operation } = event.data;
        if (!requests.has(operation.f)) requests.set(operation.f, operation);
      } else if (event.type === "deliver") {
        const { message } = event.data;
        const name = examplesFor(kinds.get(event.node!)!, message.type);
        const count = kept.get(name) ?? 0;
        if (count === KEPT) continue;
        kept.set(name, count + 1);
        const example = { from: event.peer!, message };
        messages.set(name, [...(messages.get(name) ?? []), example]);
      }
    }
  }
  return { messages, requests };
}

/** Under which name {@link Examples} keeps what nodes of a kind get of a type. */
export function examplesFor(kind: string, type: string): string {
  return `${kind} ${type}`;
}

type Fields = Readonly<Record<string, unknown>>;

/** The example with the numbers and names that `other` has under the same name: its term, its operation. */
function like(message: Message, other: unknown): Message {
  if (typeof other !== "object" || other === null) return message;
  const own = message as unknown as Fields;
  const theirs = other as Fields;
  const same = Object.keys(own).filter(
    (name) =>
      name !== "type" &&
      ["number", "string"].includes(typeof own[name]) &&
      typeof theirs[name] === typeof own[name],
  );
  return { ...message, ...Object.fromEntries(same.map((name) => [name, theirs[name]])) };
}

/**
 * An example as it could come now: as an answer to what the node has sent last, for the term or operation that the node is
 * at, or just as it came in its own run.
 */
export function fitted(
  message: Message,
  sent: Message | null,
  context: unknown,
): readonly Message[] {
  return [like(like(message, context), sent), like(message, context), message];
}
