/** Collects the facts for the picture of the store: everyone's lists, the ones in flight, and the shopper's choice. */
import {
  covers,
  defineChecks,
  nodeSelectors,
  numberOf,
  type Illustration,
  type Micros,
  type NodeId,
  type World,
} from "#sdk";
import type { Letter, Process, ProcessDisk } from "./machine.ts";
import { policyOf, type Version } from "./shopping-list.ts";
import type { logEvents } from "./text.ts";
import type { Vector } from "./vector.ts";

export interface Roommate {
  readonly id: NodeId;
  readonly isDown: boolean;
  readonly clock: Vector | null;
  /** Whether a restart has left the clock behind this person's own edits. */
  readonly isReset: boolean;
  readonly hasRestarted: boolean;
  /** Whether the picture follows this person's clock through a crash. */
  readonly isWatched: boolean;
  readonly versions: readonly Version[];
  /** The items that the latest event threw away. */
  readonly lost: readonly string[];
}

/** A stored list and an arriving one. */
export interface Choice {
  readonly stored: Version;
  readonly arriving: Version;
}

export interface Race {
  /** The run's first messages. */
  readonly texts: readonly (Version & {
    readonly from: NodeId;
    readonly to: NodeId;
    readonly sent: Micros;
    readonly arrives: Micros;
  })[];
  /** The average time that a message takes. */
  readonly delay: Micros;
}

/** A send or a restart, with the clock right after it. A restart has no recipient and no items. */
export interface Milestone extends Version {
  readonly to: NodeId | null;
}

export interface Store {
  /** The shopper comes first. */
  readonly roommates: readonly Roommate[];
  readonly hasVersions: boolean;
  readonly mail: readonly (Version & { readonly id: number; readonly duration: Micros })[];
  /** The shopper's next choice, and the latest one since she last wrote. */
  readonly coming: (Choice & { readonly arrives: Micros }) | null;
  readonly latest: Choice | null;
  /** The shopper's latest events, if they are two receives and then a send. */
  readonly merge: ProcessDisk["recent"] | null;
  /** The run's first messages, which say who wrote the first lists. */
  readonly texts: Race["texts"];
  /** If this is set, timelines take the place of the homes. */
  readonly race: Race | null;
  /** The first events of the person whose clock the picture follows through a crash. */
  readonly milestones: readonly Milestone[];
}

const [SHOPPER, WATCHED] = ["p", "q"];
const [ROOMMATES, MAX_TEXTS, MAX_MILESTONES] = [3, 3, 4];
const processes = nodeSelectors<Process, Partial<ProcessDisk>>("process");

/** Pairs an arriving list with the stored one that decides its fate: one that covers it, or else a concurrent one. */
function choiceOf(
  versions: readonly Version[] = [],
  { items = [], vector }: Letter,
): Choice | null {
  const rival =
    versions.find((one) => covers(one.vector, vector)) ??
    versions.find((one) => !covers(vector, one.vector)) ??
    versions[0];
  return rival ? { stored: rival, arriving: { items, vector } } : null;
}

interface Memory {
  readonly latest: Choice | null;
  readonly restarted: readonly NodeId[];
  readonly texts: Race["texts"];
  readonly milestones: readonly Milestone[];
}

/** Adds the messages in flight on links that haven't carried one before. */
function withNewTexts(texts: Race["texts"], { nodes, packets }: World): Race["texts"] {
  if (texts.length >= MAX_TEXTS) return texts;
  const added = [...packets.values()].flatMap(({ sent, arrives, ...packet }) => {
    const { items = [], vector } = packet.message as Letter;
    const [from, to] = [nodes[packet.from]!.spec.id, nodes[packet.to]!.spec.id];
    const isNew = !texts.some((one) => one.from === from && one.to === to);
    return isNew ? [{ from, to, sent, arrives, items, vector }] : [];
  });
  return [...texts, ...added];
}

/** Returns the watched person's latest send, or else their restart. */
function milestoneOf({ nodes, packets }: World, isSend: boolean): Milestone[] {
  const index = nodes.findIndex(({ spec }) => spec.id === WATCHED);
  const vector = processes.getContext(nodes[index]!)?.vector;
  if (!vector) return [];
  const packet = isSend ? [...packets.values()].findLast(({ from }) => from === index) : undefined;
  if (!packet) return isSend ? [] : [{ to: null, items: [], vector }];
  const { items = [] } = packet.message as Letter;
  return [{ to: nodes[packet.to]!.spec.id, items, vector }];
}

const pictureOf = (view: string, title: string) =>
  defineChecks<typeof logEvents>().defineMetric<Memory>({
    id: view,
    current: true,
    start: () => ({ latest: null, restarted: [], texts: [], milestones: [] }),
    on: {
      log: {
        woke: (memory, _, { node }) => ({
          ...memory,
          restarted: [...new Set([...memory.restarted, node])],
        }),
      },
    },
    // Every step returns a new object, because the picture also depends on the nodes and the messages.
    step(before, step, world) {
      const memory = { ...before, texts: withNewTexts(before.texts, world) };
      const isSend = step.events.some(({ type }) => type === "send");
      const isRestart = step.events.some(({ type }) => type === "restart");
      if (view === "restart" && step.node?.spec.id === WATCHED && (isSend || isRestart)) {
        const milestones = [...memory.milestones, ...milestoneOf(world, isSend)];
        return { ...memory, milestones: milestones.slice(0, MAX_MILESTONES) };
      }
      if (step.node?.spec.id !== SHOPPER) return memory;
      if (isSend) return { ...memory, latest: null };
      const letter = step.events.find((one) => one.type === "deliver")?.data.message;
      if (!letter) return memory;
      return {
        ...memory,
        latest: choiceOf(processes.contextBefore(step)?.versions, letter as Letter),
      };
    },
    read: () => [],
    figure(
      { latest, restarted, texts, milestones },
      { nodes, packets, settings },
    ): Illustration<Store> | null {
      if (nodes.length !== ROOMMATES) return null;
      const roommates = nodes.map((node): Roommate => {
        const { id } = node.spec;
        const { versions = [] } = processes.contextOrDisk(node);
        const { vector = null, ignored } = processes.getContext(node) ?? {};
        const kept = versions.flatMap(({ items }) => items);
        return {
          id,
          isDown: node.status === "crashed",
          clock: vector,
          isReset: vector !== null && versions.some((one) => one.vector[id]! > vector[id]!),
          hasRestarted: restarted.includes(id),
          isWatched: view === "restart" && id === WATCHED,
          versions,
          lost: ignored?.items.filter((item) => !kept.includes(item)) ?? [],
        };
      });
      const flying = [...packets.values()].toSorted((a, b) => a.arrives - b.arrives);
      const mail = flying.map(({ id, message, sent, arrives }) => {
        const { items = [], vector } = message as Letter;
        return { id, items, vector, duration: arrives - sent };
      });
      const recent = processes.contextOrDisk(nodes[0]!).recent?.slice(-3) ?? [];
      const isMerge = recent.map(({ kind }) => kind).join() === "received,received,sent";
      const next = flying.find(({ to }) => nodes[to]!.spec.id === SHOPPER);
      const choice = next && choiceOf(roommates[0]!.versions, next.message as Letter);
      return {
        type: "illustration",
        name: "vector-clocks/store",
        title,
        facts: {
          roommates,
          hasVersions: policyOf(settings) === "vectors",
          mail,
          coming: choice ? { ...choice, arrives: next.arrives } : null,
          latest,
          merge: isMerge ? recent : null,
          texts,
          milestones,
          race: view === "race" ? { texts, delay: numberOf(settings.parameters["delay"]) } : null,
        },
      };
    },
  });

export const storePictures = [
  pictureOf("store", "Three friends keep copies of one shopping list"),
  pictureOf("which-list", "Which list should p keep?"),
  pictureOf("merged-list", "Two lists become one"),
  pictureOf("race", "Does r hear about the milk before she writes?"),
  pictureOf("restart", "Quinn’s clock, before and after a crash"),
];
