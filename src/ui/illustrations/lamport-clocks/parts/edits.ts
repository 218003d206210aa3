/** Changes a run's diagram for a puzzle, and applies the clock rules to the result. */
import type { Stone, Trails } from "../../../../protocols/lamport-clocks/trails.ts";

type Event = Pick<Stone, "node" | "time" | "send">;

/** Returns the diagram with these events, whose `send` indexes refer to the original. */
function redraw(facts: Trails, events: readonly Event[]): Trails {
  const moved = (i: number) => events.indexOf(facts.stones[i]!);
  const stones: Stone[] = [];
  const paths: number[][] = [];
  for (const { node, time, send: original } of events) {
    const last = stones.findLastIndex((stone) => stone.node === node);
    const [previous, send] = [last < 0 ? null : last, original === null ? null : moved(original)];
    const causes = [send, previous].filter((i) => i !== null);
    const [longest = []] = causes.map((i) => paths[i]!).toSorted((a, b) => b.length - a.length);
    const stamp = longest.length + 1;
    const knowsSecret = node === facts.people[0]!.id || causes.some((i) => stones[i]!.knowsSecret);
    paths.push([...longest, stones.length]);
    stones.push({ node, time, previous, send, stamp, depth: stamp, knowsSecret });
  }
  const posts = facts.posts.map((post) => ({ ...post, send: moved(post.send) }));
  const path = paths[stones.findLastIndex(({ send }) => send !== null)] ?? [];
  return { ...facts, stones, posts, path };
}

/** Returns the diagram in which the message with this ID is lost. */
export function withoutMessage(facts: Trails, id: number): Trails {
  const lost = facts.posts.find((post) => post.id === id);
  if (!lost) return facts;
  const lostAt = (2 * facts.stones[lost.send]!.time + lost.arrives) / 3;
  const posts = facts.posts.map((post) => (post === lost ? { ...post, lostAt } : post));
  return redraw(
    { ...facts, posts },
    facts.stones.filter(({ send }) => send !== lost.send),
  );
}

/** Returns the diagram with one more local event. */
export const withEvent = (facts: Trails, node: string, time: number): Trails =>
  redraw(
    facts,
    [...facts.stones, { node, time, send: null }].toSorted((a, b) => a.time - b.time),
  );
