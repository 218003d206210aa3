/** The service of the lesson: how many nodes there are, how long messages take, and where everybody stands. */
import {
  fingerprint,
  circleLayout,
  MILLISECOND,
  uniformMs,
  type LessonScenario,
  type LessonVariant,
  type NodeId,
  type Position,
} from "#sdk";
import { hashingNodes, MEMBERSHIP_ID } from "../../protocols/consistent-hashing/nodes.ts";
import { firstValue } from "../../protocols/consistent-hashing/node-state.ts";
import { keysUpTo } from "../../protocols/consistent-hashing/placement.ts";

/** How many nodes belong at the start. Of none there is no service. */
export const MEMBERS = ["4", "1", "2", "3", "6", "8", "0"];
export const KEYS = ["32", "16", "64", "128", "256"];

export const CLIENT_TIMEOUT = 6_000 * MILLISECOND;

/** How many stand by. */
const SPARES = 2;

/** Keys are heavy: they take longer from node to node than a question does. */
const TRANSFER_LATENCY = uniformMs(450, 600);
const REQUEST_LATENCY = uniformMs(120, 180);

export const links: LessonScenario["links"] = (from, to) =>
  from.kind === "client" && to.kind === "client"
    ? null
    : { latency: from.kind === "node" && to.kind === "node" ? TRANSFER_LATENCY : REQUEST_LATENCY };

function nodesFor(members: number, keys: number) {
  return hashingNodes({
    members,
    spares: SPARES,
    keys,
    // Longer than keys and their acknowledgement take.
    resend: 1_400 * MILLISECOND,
    churn: [3_500 * MILLISECOND, 7_000 * MILLISECOND],
    client: {
      thinkLow: 500 * MILLISECOND,
      thinkHigh: 1_000 * MILLISECOND,
      attempt: 800 * MILLISECOND,
      retry: 250 * MILLISECOND,
      timeout: CLIENT_TIMEOUT,
    },
  });
}

/**
 * The nodes clockwise in the order of their first points on the ring, as it is with one virtual node each; the membership service in their
 * midst.
 */
function layoutFor(members: number): Readonly<Record<NodeId, Position>> {
  const ids = Array.from({ length: members + SPARES }, (_, i) => `s${i + 1}`);
  const around = ids.toSorted((a, b) => ringPosition(a) - ringPosition(b));
  return {
    [MEMBERSHIP_ID]: { x: 0.52, y: 0.53 },
    // Below the readings, and none at the very top.
    ...circleLayout(around, { x: 0.52, y: 0.54, rx: 0.35, ry: 0.3, offset: 0.5 }),
    c1: { x: 0.06, y: 0.2 },
    c2: { x: 0.06, y: 0.74 },
  };
}

function ringPosition(id: NodeId): number {
  return fingerprint(`${id}#0`) >>> 0;
}

/** What the lesson consists of, with so many members and keys. */
export function createTopology(members: number, keys: number) {
  return {
    nodes: nodesFor(members, keys),
    layout: layoutFor(members),
    keys: keysUpTo(keys),
    object: {
      initially: keysUpTo(keys).map((key) => ({
        operation: { f: "write", key, value: firstValue(key) },
      })),
    },
  } satisfies LessonVariant;
}
