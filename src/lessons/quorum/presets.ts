/** What goes wrong with the store, as lines of script that begin now. x belongs to n1, n2 and n3 when N is 3. */
import { soon, isolate, type World } from "#sdk";

/** A value that nobody has written yet. */
function uniqueValue({ counters }: World, name: string): string {
  return `${name}${counters.calls + 1}`;
}

const CUT_OFF = ["n2", "n3", "c2", "c3"];

/** n1 keeps its clients and loses the other two of x. */
export function split(world: World): string {
  const others = world.nodes.map(({ spec }) => spec.id).filter((id) => !CUT_OFF.includes(id));
  return isolate(world, ...others);
}

/** Nodes n1 and n2 do not hear n3 while x is written; then everybody hears everybody. */
export function isolatedWrite(world: World, until: number): readonly string[] {
  return [
    "cut n3-n1",
    "cut n3-n2",
    `client c1 write x ${uniqueValue(world, "a")}`,
    soon(world, until, "heal"),
  ];
}

/** The same, and all ask for x before a hint is tried again. */
export function isolatedWriteThenRead(world: World): readonly string[] {
  return [
    ...isolatedWrite(world, 1_750),
    ...["c1", "c2", "c3"].map((client) => soon(world, 1_850, `client ${client} read x`)),
  ];
}

/** Two writes that do not know of each other. */
export function bothWrite(world: World): readonly string[] {
  return [
    `client c1 write x ${uniqueValue(world, "a")}`,
    `client c2 write x ${uniqueValue(world, "b")}`,
  ];
}

/** Three in a row: whichever node does not answer is asked once at most. */
export function threeWrites(world: World, client: string): readonly string[] {
  return [1, 2, 3].map((i) => `client ${client} write x ${uniqueValue(world, "s")}.${i}`);
}
