/** Collects the facts for the picture of the kitchen: the ring as a round table, and each server's shelf. */
import {
  clockwiseFrom,
  defineChecks,
  fingerprint,
  numeral,
  virtualNodes,
  type Illustration,
  type NodeId,
  type Ring,
  type World,
} from "#sdk";
import { awaited, ringOf } from "./figure.ts";
import { changeIn, keysIn, nodesIn, storeOf } from "./selectors.ts";
import type { NodeContext } from "./state.ts";
import { emblemOf, isMenu } from "./values.ts";
import { colorOf } from "./view.ts";

/** The key of the story's pizza recipe. */
const PIZZA = "k16";
/** The most virtual nodes per server that get a label. */
const MAX_LABELED = 3;

export interface Server {
  readonly id: NodeId;
  readonly epoch: number;
  readonly isMember: boolean;
  /** Its number under mod N, or its only position on the ring. */
  readonly label: string | null;
  /** Its positions on the ring, from 0 to 1, if there are few enough to label. */
  readonly seats: readonly number[];
  readonly count: number;
  /** The recipes on its disk. A sent one is kept only until it's acknowledged. */
  readonly shelf: readonly { readonly emblem: string; readonly isSent: boolean }[];
}

export interface Kitchen extends Pick<Ring, "points" | "keys" | "lookup"> {
  readonly headline: NonNullable<Ring["headline"]>;
  readonly servers: readonly Server[];
  /** The clients whose latest request is about a recipe. */
  readonly cooks: readonly NodeId[];
  /** The arithmetic for the pizza under mod N, or null under any other placement. */
  readonly division: {
    readonly hash: string;
    readonly by: number;
    readonly remainder: number;
  } | null;
  /** The other servers that would have the pizza with three replicas, if the picture is about that. */
  readonly replicas: readonly NodeId[];
}

function serversIn(world: World, ring: Ring, hasSpares: boolean): Server[] {
  const { now, before } = changeIn(world);
  const isOnRing = now.placement === "ring";
  return nodesIn(world).flatMap((node, i) => {
    const { id } = node.spec;
    const isMember = now.members.includes(id);
    if (!hasSpares && !isMember && !before?.members.includes(id)) return [];
    const stored = Object.keys(storeOf(node));
    const sent = Object.values((node.disk as Partial<NodeContext>).sending ?? {}).flat();
    const length = isOnRing && now.virtual <= MAX_LABELED ? now.virtual : 0;
    return {
      id,
      epoch: colorOf(id),
      isMember,
      label: ring.nodes[i]!.label ?? null,
      seats: Array.from({ length }, (_, n) => (fingerprint(`${id}#${n}`) >>> 0) / 0x1_0000_0000),
      count: stored.length,
      shelf: isMenu(keysIn(world))
        ? stored.map((key) => ({ emblem: emblemOf(key), isSent: sent.includes(key) }))
        : [],
    };
  });
}

interface Requests {
  readonly asked: string | null;
  readonly cooks: readonly NodeId[];
}

const kitchenOf = (id: string, title: string, { hasSpares = false, copies = 1 } = {}) =>
  defineChecks().defineMetric<Requests>({
    id,
    current: true,
    start: () => ({ asked: null, cooks: [] }),
    on: {
      call({ cooks }, { node, data: { operation } }) {
        const others = cooks.filter((cook) => cook !== node);
        return ["read", "write"].includes(operation.f)
          ? { asked: operation.key ?? null, cooks: [...others, node!] }
          : { asked: null, cooks: others };
      },
    },
    read: () => [],
    figure({ asked, cooks }, world): Illustration<Kitchen> | null {
      const view = changeIn(world)?.now;
      if (!view) return null;
      const ring = ringOf(world, copies > 1 ? PIZZA : (awaited(world) ?? asked), copies);
      const { points, keys, lookup } = ring;
      const hash = fingerprint(PIZZA) >>> 0;
      const stored = new Set(nodesIn(world).flatMap((node) => Object.keys(storeOf(node))));
      const lost = keys.filter((key) => !stored.has(key.id) && key.carrier === undefined).length;
      const by = view.members.length;
      return {
        type: "illustration",
        name: "consistent-hashing/kitchen",
        title,
        facts: {
          points,
          keys,
          headline:
            lost > 0
              ? { title: `${lost} of ${keys.length}`, text: "keys lost", severity: "bad" }
              : ring.headline!,
          ...(lookup && { lookup }),
          cooks,
          servers: serversIn(world, ring, hasSpares),
          division:
            view.placement === "mod" ? { hash: numeral(hash), by, remainder: hash % by } : null,
          replicas:
            copies > 1
              ? [
                  ...clockwiseFrom(virtualNodes(view.members, view.virtual, fingerprint), hash),
                ].slice(1, copies)
              : [],
        },
      };
    },
  });

export const kitchen = kitchenOf("kitchen", "Who has which recipe?");
export const spares = kitchenOf("spares", "Who has which recipe?", { hasSpares: true });
/** Shows where a store with three replicas would keep the pizza. The protocol itself keeps one copy. */
export const replicas = kitchenOf("replicas", "What if there were three copies?", { copies: 3 });
