/** Generates and grades questions about consistent hashing (Karger et al. 1997). */
import { listOf, fingerprint, ownerAt, virtualNodes } from "#sdk";
import { scenario } from "../../../lessons/consistent-hashing/scenario.ts";
import { keysUpTo } from "../../../protocols/consistent-hashing/placement.ts";
import { nodesIn, storeOf } from "../../../protocols/consistent-hashing/selectors.ts";
import { colorOf } from "../../../protocols/consistent-hashing/view.ts";
import { keepDrawing, type Random } from "../../random.ts";
import { Director, nodeIds } from "../../director.ts";
import { gradeParts, markOf, type Generator } from "../../generator.ts";
import { selectionParts } from "../../selection.ts";
import { moveId, POSITIONS, type Answer, type Point, type Question } from "./question.ts";

/** The run starts with this many members and two spares. Joins and leaves then produce the problem's ring. */
const FIRST_MEMBERS = 10;
const SERVERS = nodeIds("s", FIRST_MEMBERS + 2);
const KEYS = keysUpTo(32);
/** Two servers or two keys that are closer than this would overlap on a phone. */
const MIN_GAP = 7;

/** Scales a 32-bit hash down to the picture's positions. */
const positionOf = (hash: number): number => Math.floor(((hash >>> 0) / 0x1_0000_0000) * POSITIONS);
const ringOf = (servers: readonly string[]) => virtualNodes(servers, 1, fingerprint);
const serverAt = (id: string): number => positionOf(ringOf([id])[0]!.at);
const keyAt = (key: string): number => positionOf(fingerprint(key));

/** Returns up to `count` of the items that are far enough apart, in clockwise order. */
function spaced(items: readonly string[], at: (item: string) => number, count: number): string[] {
  const kept: string[] = [];
  for (const item of items) {
    const gaps = kept.map((other) => Math.abs(at(other) - at(item)));
    if (kept.length < count && gaps.every((gap) => Math.min(gap, POSITIONS - gap) >= MIN_GAP))
      kept.push(item);
  }
  return kept.sort((a, b) => at(a) - at(b));
}

/** Picks the servers and keys, so that one key wraps around and between one and three keys move. */
function drawRing(random: Random, type: "join" | "leave") {
  const all = spaced(random.shuffle(SERVERS), serverAt, 5);
  const changed = random.pick(all);
  const without = all.filter((id) => id !== changed);
  const [before, after] = type === "join" ? [without, all] : [all, without];
  // The rounded positions wouldn't show which comes first if a key had the same one as a server.
  const clear = KEYS.filter((key) => all.every((id) => serverAt(id) !== keyAt(key)));
  const keys = spaced(random.shuffle(clear), keyAt, 6);
  if (all.length < 5 || keys.length < 6 || keyAt(keys.at(-1)!) < serverAt(before.at(-1)!))
    return null;
  const owner = (servers: string[], key: string) => ownerAt(ringOf(servers), fingerprint(key));
  const moving = keys.filter((key) => owner(before, key) !== owner(after, key)).length;
  return moving >= 1 && moving <= 3 ? { all, before, changed, keys } : null;
}

function explainOwner({ servers }: Question, key: Point, owner: string): string {
  const { at } = servers.find(({ name }) => name === owner)!;
  return at < key.at
    ? `No server comes after ${key.name} at ${key.at}, so it wraps around to ${owner} at ${at}.`
    : `The first server clockwise from ${key.name} at ${key.at} is ${owner} at ${at}.`;
}

function explainMove({ change }: Question, key: string, owner: string, moves: boolean): string {
  const { name } = change.server;
  if (change.type === "leave")
    return moves
      ? `${key} moves, because its owner, ${name}, leaves.`
      : `${key} stays on ${owner}, because only ${name}’s keys move.`;
  return moves
    ? `${key} moves, because ${name} now comes between it and ${owner}.`
    : `${key} stays, because ${owner} is still the first server clockwise from it.`;
}

export const generator: Generator<Question, Answer> = {
  generate(random) {
    const type = random.pick(["join", "leave"] as const);
    const { all, before, changed, keys } = keepDrawing(() => drawRing(random, type));
    const run = new Director(scenario, [
      `set nodes ${FIRST_MEMBERS}`,
      `set keys ${KEYS.length}`,
      "set placement ring",
      "set virtual 1",
      "set churn off",
      "set workload off",
      "latency all 20ms",
    ]);
    const request = (operation: string): void => {
      run.act(`client c1 ${operation}`);
      run.waitFor(() => run.world.node("c1").calls.length === 0, 3_000);
    };
    const ownerOf = (key: string): string =>
      run.nameOf(nodesIn(run.world).find((node) => key in storeOf(node))!.spec.id);
    for (const id of SERVERS.slice(FIRST_MEMBERS)) if (before.includes(id)) request(`join ${id}`);
    for (const id of SERVERS.slice(0, FIRST_MEMBERS))
      if (!before.includes(id)) request(`leave ${id}`);
    run.act("latency all 150ms");
    run.wait(500);

    const serverOf = (id: string) => ({
      name: run.nameOf(id),
      at: serverAt(id),
      color: colorOf(id),
    });
    const question: Question = {
      servers: before.map(serverOf),
      keys: keys.map((name) => ({ name, at: keyAt(name) })),
      change: { type, server: serverOf(changed) },
    };
    const owners = Object.fromEntries(keys.map((key) => [key, ownerOf(key)]));
    for (const key of question.keys) {
      run.say(explainOwner(question, key, owners[key.name]!), [key.name]);
      request(`read ${key.name}`);
      run.wait(200);
    }
    const { name, at } = question.change.server;
    run.say(
      type === "join"
        ? `Server ${name} joins at position ${at}.`
        : `Server ${name} leaves the ring.`,
    );
    request(`${type} ${changed}`);
    const moved = keys.filter((key) => ownerOf(key) !== owners[key]);
    const [first] = moved as [string];
    const move = `${listOf(moved)} ${moved.length === 1 ? "moves" : "move"} from ${owners[first]} to ${ownerOf(first)}`;
    run.say(`Of the six keys, only ${move}.`, moved.map(moveId));
    run.wait(300);
    return {
      task: `Find each key’s owner, and then the keys that move when server ${name} ${type}s.`,
      instructions:
        "Servers and keys hash to positions from 0 to 99, which run clockwise around a consistent hashing ring. Each server has one position, and each key has one copy.",
      question,
      solution: { owners, moved },
      worked: run.worked({
        summary: `A key belongs to the first server clockwise from it. When server ${name} ${type}s, ${move}. The run also has ${KEYS.length - keys.length} keys that the question leaves out.`,
        figure: "ring",
        places: [
          ...all.map((id) => ({ id, x: 0.5, y: 0.5 })),
          { id: "c1", x: 0.06, y: 0.1 },
          { id: "m1", x: 0.94, y: 0.9 },
        ],
        pace: 0.25,
      }),
    };
  },
  grade({ question, solution }, answer) {
    const owners = question.keys.map((key) => ({
      id: key.name,
      mark: markOf(answer.owners[key.name] === solution.owners[key.name]),
      mistake: explainOwner(question, key, solution.owners[key.name]!),
    }));
    const explain = (key: string) =>
      explainMove(question, key, solution.owners[key]!, solution.moved.includes(key));
    const moves = selectionParts(answer.moved, solution.moved, explain, 4);
    return gradeParts(
      [...owners, ...moves.map((part) => ({ ...part, id: moveId(part.id) }))],
      `Only the keys in the arc that ends at ${question.change.server.name} move.`,
    );
  },
};
