/** The lesson's cluster: its size, timing, names, and layout. */
import {
  circleLayout,
  MILLISECOND,
  uniformMs,
  type LessonScenario,
  type LessonVariant,
  type NodeId,
  type Position,
} from "#sdk";
import { hashingNodes, MEMBERSHIP_ID } from "../../protocols/consistent-hashing/cluster.ts";
import { firstValue, isMenu } from "../../protocols/consistent-hashing/values.ts";
import { keysUpTo } from "../../protocols/consistent-hashing/placement.ts";

/** The choices for the initial number of members. Zero is rejected with an explanation. */
export const MEMBERS = ["4", "1", "2", "3", "6", "8", "0"];
export const KEYS = ["16", "32", "64", "128", "256"];

export const CLIENT_TIMEOUT = 6_000 * MILLISECOND;

/** The number of spare servers. */
const SPARES = 2;

/** Transferring keys takes longer than sending a request. */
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
    // This is longer than a transfer and its acknowledgment take.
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

/** The canvas places the servers around the ring itself, so this layout mainly picks corners for the other nodes. */
function layoutFor(servers: readonly NodeId[]): Readonly<Record<NodeId, Position>> {
  return {
    ...circleLayout(servers, { x: 0.5, y: 0.5, rx: 0.3, ry: 0.4 }),
    [MEMBERSHIP_ID]: { x: 0.94, y: 0.9 },
    c1: { x: 0.06, y: 0.1 },
    c2: { x: 0.06, y: 0.9 },
  };
}

const ANIMALS =
  "Owl Fox Bear Duck Frog Cat Pig Dog Hen Cow Bee Ant Elk Bat Ram Yak Seal Wolf".split(" ");

function namesFor(servers: readonly NodeId[], keys: readonly string[]) {
  return {
    names: {
      ...Object.fromEntries(servers.map((id, i) => [id, String.fromCodePoint(65 + i)])),
      ...(isMenu(keys.length) && Object.fromEntries(keys.map((key) => [key, firstValue(key)]))),
      [MEMBERSHIP_ID]: "Registry",
      c1: "Alice",
      c2: "Bob",
    },
    childNames: {
      ...Object.fromEntries(servers.map((id, i) => [id, ANIMALS[i]!])),
      ...Object.fromEntries(keys.map((key) => [key, key.slice(1)])),
      [MEMBERSHIP_ID]: "Teacher",
      c1: "Mia",
      c2: "Ben",
      Read: "Book",
      read: "book",
      key: "book",
      keys: "books",
      server: "friend",
      servers: "friends",
      position: "spot",
      remainder: "seat",
      hash: "rhyme",
      offline: "stuck",
      overloaded: "too many!",
      "Who has which recipe?": "Who has which book?",
      "Where does each server sit?": "Where does each friend sit?",
      partition: "wall",
      spare: "at home",
      "spare server": "friend at home",
      Placement: "Book rule",
      "Hash ring": "Round table",
      "Mod N": "Rhyme",
      "Jump hash": "Hopping",
      Rendezvous: "Top score",
      "Bounded loads": "Pile limit",
    },
  };
}

/** Returns the parts of the scenario that depend on the numbers of members and keys. */
export function createTopology(members: number, keys: number) {
  const servers = Array.from({ length: members + SPARES }, (_, i) => `s${i + 1}`);
  return {
    nodes: nodesFor(members, keys),
    layout: layoutFor(servers),
    ...namesFor(servers, keysUpTo(keys)),
    keys: keysUpTo(keys),
    object: {
      initially: keysUpTo(keys).map((key) => ({
        operation: { f: "write", key, value: firstValue(key) },
      })),
    },
  } satisfies LessonVariant;
}
