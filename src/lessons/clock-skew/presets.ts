/** The lesson's troubles, as lines of script that fit the present moment. */
import {
  afterMs,
  formatDuration,
  ifFound,
  offsetOf,
  definePresets,
  SECOND,
  type Micros,
  type NodeId,
  type World,
} from "#sdk";
import { nextRoamingTarget, replicasOf } from "../../protocols/hybrid-logical-clocks/selectors.ts";
import { presetTexts } from "./text.ts";

/** The clients, each with the replica that it asks while it stays at home. */
export const HOMES: Readonly<Record<NodeId, NodeId>> = { c1: "n1", c2: "n2", c3: "n3" };

/** Sets a replica’s clock so far from true time. */
function setClock(node: NodeId, offset: Micros): string {
  return `clock ${node} ${offset < 0 ? "-" : "+"}${formatDuration(Math.abs(offset))}`;
}

/** All clocks show the true time and run with it. */
function allClocksRight(world: World): readonly string[] {
  return replicasOf(world).flatMap(({ spec: { id } }) => [`drift ${id} 1`, `clock ${id} +0s`]);
}

/** The client whose replica’s clock is furthest ahead, and the one whose clock is furthest behind; both replicas run. */
function aheadAndBehind(world: World): readonly [NodeId, NodeId] | null {
  const clients = Object.entries(HOMES)
    .map(([client, home]) => ({ client, node: world.node(home) }))
    .filter(({ client, node }) => node.status === "up" && world.node(client).status === "up")
    .toSorted((a, b) => offsetOf(b.node.clock, world.time) - offsetOf(a.node.clock, world.time));
  const [ahead, behind] = [clients[0], clients.at(-1)];
  return ahead && behind && ahead !== behind ? [ahead.client, behind.client] : null;
}

/** Somebody writes where the clock is ahead; somebody reads that where it is behind, and writes something new. */
const answerFromBehind = ifFound(aheadAndBehind, (pair, world) => {
  const [ahead, behind] = pair;
  return [
    `client ${ahead} write x old`,
    afterMs(world, 1_000, `client ${behind} read x`),
    afterMs(world, 1_000, `client ${behind} write x new`),
  ];
});

/** A client writes where the clock is far ahead, and at once again where it is not: faster than replicas tell each other. */
function twoKiosks(world: World): readonly string[] {
  const client = world.node("c1");
  if (client.status !== "up") return [];
  const first = nextRoamingTarget(client);
  const others = replicasOf(world)
    .map(({ spec }) => spec.id)
    .filter((id) => id !== first);
  return [
    "set clients roam",
    ...others.map((id) => setClock(id, 0)),
    setClock(first, 3 * SECOND),
    "client c1 write x first",
    "client c1 write x second",
  ];
}

/** A time that one clock has shown for a moment wins against a newer write, when all clocks are right again. */
export const CLOCK_SPIKE_SCRIPT = [
  "seed 1",
  "set workload off",
  "at 100ms partition n1 c1 n3 c3 | n2 c2",
  "at 200ms clock n3 +4s",
  "at 500ms client c3 write x hello",
  "at 1.6s clock n3 +0s",
  "at 2s client c1 write x one",
  "at 4s client c2 write x two",
  "at 5s heal",
  "at 8s client c1 read x",
];

export const faultPresets = definePresets(presetTexts, {
  ahead: () => [setClock("n1", 2 * SECOND)],
  answer: answerFromBehind,
  "runs-fast": () => ["drift n2 1.1"],
  "set-back": ifFound(aheadAndBehind, (pair, world) => {
    const [client] = pair;
    const home = HOMES[client]!;
    const back = offsetOf(world.node(home).clock, world.time) - 3 * SECOND;
    return [
      `client ${client} write x old`,
      afterMs(world, 600, setClock(home, back)),
      afterMs(world, 800, `client ${client} write x new`),
    ];
  }),
  "far-ahead": (world) => [
    "clock n3 +3600s",
    "client c3 write x late",
    afterMs(world, 500, "clock n3 +0s"),
  ],
  "two-kiosks": twoKiosks,
  right: allClocksRight,
  catching: CLOCK_SPIKE_SCRIPT,
});
