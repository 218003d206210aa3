/** Asks which pairs of R and W overlap and also meet a fault target (Gifford 1979). */
import { listOf, plural } from "#sdk";
import type { Random } from "../../random.ts";
import { circle, nodeIds } from "../../director.ts";
import { gradeParts } from "../../generator.ts";
import type { Draft, Grade, Worked } from "../../problem.ts";
import { selectionParts } from "../../selection.ts";
import { pairId, sizesOf, type Answer, type PairsQuestion } from "./question.ts";
import { send, startStore } from "./store.ts";

interface Pair {
  readonly id: string;
  readonly r: number;
  readonly w: number;
}

const pairsOf = (question: PairsQuestion): Pair[] =>
  sizesOf(question).flatMap((r) => sizesOf(question).map((w) => ({ id: pairId(r, w), r, w })));

const crashes = (count: number): string => plural(count, "{n} crash", "{n} crashes");

/** Returns a sentence that says why a pair fails, or null if it works. */
function flawOf({ n, readFaults, writeFaults }: PairsQuestion, { id, r, w }: Pair): string | null {
  if (r + w <= n) return `With ${id}, a read can miss the last write, because ${r} + ${w} ≤ ${n}.`;
  if (r > n - readFaults)
    return `With R = ${r}, reads fail after ${crashes(readFaults)}, because only ${n - readFaults} of the replicas can answer.`;
  if (w > n - writeFaults)
    return `With W = ${w}, writes fail after ${crashes(writeFaults)}, because only ${n - writeFaults} of the replicas can answer.`;
  return null;
}

/** Plays the worst case for a pair: quorums that overlap as little as possible, and then the most crashes allowed. */
function tryPair(question: PairsQuestion, { id, r, w }: Pair): Worked {
  const { n, readFaults, writeFaults } = question;
  const replicas = nodeIds("n", n);
  const run = startStore(n, r, w);
  const names = (ids: readonly string[]) => listOf(ids.map(run.nameOf));
  const confine = (client: string, quorum: readonly string[]): void => {
    if (quorum.length === n) run.act("heal");
    else run.isolate([...quorum, client], [...replicas, "c1", "c2"]);
  };
  const finish = (): Worked => {
    run.wait(400);
    const bounds = `A pair works if R + W > ${n}, R ≤ ${n - readFaults}, and W ≤ ${n - writeFaults}.`;
    return run.worked({
      summary: `${bounds} This run tries ${id}.`,
      places: [...circle(replicas), { id: "c1", x: 0.96, y: 0.08 }, { id: "c2", x: 0.04, y: 0.08 }],
      pace: 0.35,
    });
  };

  const [written, read] = [replicas.slice(0, w), replicas.slice(-r)];
  confine("c1", written);
  run.say(`With ${id}, Alice’s write of Oslo succeeds once it reaches ${names(written)}.`, [id]);
  send(run, "c1", "write", "n1");
  run.wait(300);
  confine("c2", read);
  run.say(`Bob’s read hears from ${names(read)}.`, [id]);
  if (send(run, "c2", "read", read.at(-1)!).value !== "Oslo") {
    run.say("The two quorums don’t overlap, so Bob gets the stale value, Rome.", [id]);
    return finish();
  }
  const shared = names(read.filter((replica) => written.includes(replica)));
  run.say(`Both quorums include ${shared}, so Bob gets Oslo.`, [id]);
  run.wait(600);
  run.act("heal");

  const trials = [
    { request: "read", faults: readFaults, size: r },
    { request: "write", faults: writeFaults, size: w },
  ] as const;
  for (const { request, faults, size } of trials.toSorted((a, b) => a.faults - b.faults)) {
    if (faults === 0) continue;
    run.act(...replicas.slice(-faults).map((replica) => `crash ${replica}`));
    run.say(`After ${crashes(faults)}, Alice sends a ${request}.`, [id]);
    const { succeeded } = send(run, "c1", request, "n1", "Lima");
    const result = succeeded ? "succeeds" : "fails";
    run.say(
      `The ${request} needs ${size} of the replicas and can reach ${n - faults}, so it ${result}.`,
      [id],
    );
    if (!succeeded) break;
    run.wait(600);
  }
  return finish();
}

export function drawPairs(random: Random): Draft<PairsQuestion, Answer> {
  const n = random.int(4, 7);
  const total = random.int(2, Math.max(2, n - 2));
  const readFaults = random.int(0, total);
  const question = { form: "pairs", n, readFaults, writeFaults: total - readFaults } as const;
  const valid = pairsOf(question).filter((pair) => flawOf(question, pair) === null);
  const target = (request: string, faults: number): string =>
    faults === 0
      ? `${request} only have to succeed while every replica is up`
      : `${request} have to succeed with ${plural(faults, "{n} replica", "{n} replicas")} down`;
  return {
    task: `Select every pair of R and W that works for N = ${n}.`,
    instructions: `A read waits for R replicas, and a write waits for W. Timestamps order the writes, so write quorums don’t have to overlap each other. Every read has to see the last successful write. ${target("Reads", readFaults)}, and ${target("writes", question.writeFaults)}.`,
    question,
    solution: valid.map(({ id }) => id),
    worked: tryPair(question, random.pick(valid.filter(({ r, w }) => r + w === n + 1))),
  };
}

/** Grades a selection of pairs. The worked solution then tries a pair that the learner got wrong. */
export function gradePairs(question: PairsQuestion, solution: Answer, answer: Answer): Grade {
  const pairs = pairsOf(question);
  const explain = (id: string): string => {
    const pair = pairs.find((other) => other.id === id)!;
    const works = `${id} works too: ${pair.r} + ${pair.w} > ${question.n}, and both quorums survive the crashes.`;
    return flawOf(question, pair) ?? works;
  };
  const grade = gradeParts(
    selectionParts(answer, solution, explain),
    "Quorums have to be large enough to overlap, and small enough to survive the crashes.",
  );
  const invalid = pairs.filter(({ id }) => answer.includes(id) && !solution.includes(id));
  const shown =
    invalid.find(({ r, w }) => r + w <= question.n) ??
    invalid[0] ??
    pairs.find(({ id }) => solution.includes(id) && !answer.includes(id));
  return shown ? { ...grade, worked: tryPair(question, shown) } : grade;
}
