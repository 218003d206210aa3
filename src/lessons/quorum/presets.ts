/** The script lines of the lab's presets. With N = 3, x is stored on n1, n2, and n3. */
import { soon, isolate, type World } from "#sdk";

const CITIES = ["Paris", "Cairo", "Tokyo", "Delhi", "Miami", "Seoul", "Quito"];

/** Returns a city for a preset's `index`-th write. It depends on the run so far, so a repeated preset varies. */
function cityFor({ counters }: World, index: number): string {
  return CITIES[(counters.calls + index) % CITIES.length]!;
}

const CUT_OFF = ["n2", "n3", "c2", "c3"];

/** Separates n1 and c1 from the other two replicas of x. */
export function split(world: World): string {
  const others = world.nodes.map(({ spec }) => spec.id).filter((id) => !CUT_OFF.includes(id));
  return isolate(world, ...others);
}

/** Cuts n3 off from n1 and n2 while x is written, and heals the links after `until` ms. */
export function isolatedWrite(world: World, until: number): readonly string[] {
  return [
    "cut n3-n1",
    "cut n3-n2",
    `client c1 write x ${cityFor(world, 0)}`,
    soon(world, until, "heal"),
  ];
}

/** Makes n3 miss a write, and has every client read x before the hint is delivered. */
export function isolatedWriteThenRead(world: World): readonly string[] {
  return [
    ...isolatedWrite(world, 1_750),
    ...["c1", "c2", "c3"].map((client) => soon(world, 1_850, `client ${client} read x`)),
  ];
}

/** Starts two concurrent writes. */
export function bothWrite(world: World): readonly string[] {
  return [`client c1 write x ${cityFor(world, 0)}`, `client c2 write x ${cityFor(world, 1)}`];
}

/** Starts three writes in a row, so that one reaches a coordinator on the client's side of the partition. */
export function threeWrites(world: World, client: string): readonly string[] {
  return [1, 2, 3].map((i) => `client ${client} write x ${cityFor(world, i)}`);
}
