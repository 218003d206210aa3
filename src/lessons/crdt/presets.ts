/** Presets for concurrent updates and for faults between replicas. */
import { definePresets, soon, type World } from "#sdk";
import { replicasOf, valuesHeld } from "../../protocols/crdt/selectors.ts";
import { presetTexts } from "./text.ts";

/** Isolates each replica with its own client. */
export const ISOLATE_REPLICAS = "partition n1 c1 | n2 c2 | n3 c3";

/** Like {@link ISOLATE_REPLICAS}, for any number of replicas. */
function isolateAll(world: World): string {
  return `partition ${replicasOf(world)
    .map((_, i) => `n${i + 1} c${i + 1}`)
    .join(" | ")}`;
}

/** Heals the network, stops the workload, and selects an object. */
function quiet(object: string): readonly string[] {
  return ["heal", "set workload off", `set object ${object}`];
}

/** Milk reaches every replica. Then, during a partition, n1 removes it while n2 adds it again. */
function addAgainstRemove(world: World): readonly string[] {
  return [
    ...quiet("cart"),
    "client c1 add cart milk",
    soon(world, 1_500, isolateAll(world)),
    soon(world, 1_700, "client c1 remove cart milk"),
    soon(world, 1_700, "client c2 add cart milk"),
    soon(world, 4_000, "heal"),
  ];
}

/** Two clients add tea concurrently, and one of them removes it. */
function twoAddsOneRemove(world: World): readonly string[] {
  return [
    ...quiet("cart"),
    isolateAll(world),
    "client c1 add cart tea",
    "client c2 add cart tea",
    soon(world, 500, "client c1 remove cart tea"),
    soon(world, 1_500, "heal"),
  ];
}

/** One client types a word, and then two clients edit it during a partition. */
function typeAtOnce(world: World): readonly string[] {
  const before = valuesHeld(world.node("n1"))["story"]!.length;
  return [
    ...quiet("story"),
    ...["c", "a", "t"].map((letter) => `client c1 insert story ${letter}`),
    soon(world, 2_000, isolateAll(world)),
    soon(world, 2_300, "client c1 insert story s"),
    soon(world, 2_300, `client c2 insert story h@${before + 1}`),
    soon(world, 4_500, "heal"),
  ];
}

/** n2 applies an increment, but its acknowledgment is lost, so n1 resends it. */
function lostAcknowledgment(world: World): readonly string[] {
  return [
    ...quiet("likes"),
    "set spread op-based",
    "cut n2>n1",
    "client c1 increment likes",
    soon(world, 1_600, "heal"),
  ];
}

/** n3 receives the removal of an egg before the add. */
function effectBeforeCause(world: World): readonly string[] {
  return [
    ...quiet("cart"),
    "set spread op-based",
    "cut n1>n3",
    "client c1 add cart egg",
    soon(world, 700, "client c2 remove cart egg"),
    soon(world, 2_000, "heal"),
  ];
}

export const faultPresets = definePresets(presetTexts, {
  apart: (world) => [isolateAll(world)],
  "add-against-remove": addAgainstRemove,
  "two-adds-one-remove": twoAddsOneRemove,
  "type-at-once": typeAtOnce,
  "type-backwards": [
    "seed 1",
    "set object story",
    "set workload off",
    `at 1s ${ISOLATE_REPLICAS}`,
    ...["cz", "by", "ax"].flatMap(([one, other], i) => [
      `at ${2 + i}s client c1 insert story ${one}@0`,
      `at ${2 + i}s client c2 insert story ${other}@0`,
    ]),
    "at 7s heal",
  ],
  "lost-acknowledgement": lostAcknowledgment,
  "effect-before-cause": effectBeforeCause,
});
