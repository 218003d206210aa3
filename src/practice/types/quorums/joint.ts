/** Asks which sets of votes elect a leader during joint consensus (Ongaro & Ousterhout 2014, §6). */
import { listOf, jointVote, majority } from "#sdk";
import { scenario } from "../../../lessons/raft-membership/scenario.ts";
import { raftOf } from "../../../protocols/raft/selectors.ts";
import type { Random } from "../../random.ts";
import { circle, Director, nodeIds } from "../../director.ts";
import type { Draft } from "../../problem.ts";
import { votesId, type Answer, type JointQuestion } from "./question.ts";

const SETS = 5;

/** Returns a sentence for each option that says why its votes are enough or not. */
export function voteReasons({ oldVoters, newVoters, votes }: JointQuestion): Map<string, string> {
  return new Map(
    votes.map((voters) => {
      const halves = Object.entries({ old: oldVoters, new: newVoters }).map(([label, members]) => {
        const count = members.filter((name) => voters.includes(name)).length;
        const text = `${count} of the ${members.length} ${label} servers`;
        return { text, isEnough: count >= majority(members.length) };
      });
      const short = halves.filter(({ isEnough }) => !isEnough);
      const reason =
        short.length === 0
          ? `are enough, because they include ${listOf(halves.map(({ text }) => text))}`
          : `aren’t enough, because they include ${listOf(short.map(({ text }) => text))}, which is less than a majority`;
      return [votesId(voters), `The votes of ${listOf(voters)} ${reason}.`];
    }),
  );
}

export function drawJoint(random: Random): Draft<JointQuestion, Answer> | null {
  const outgoing = nodeIds("n", random.int(3, 4));
  const servers = nodeIds("n", outgoing.length + random.int(2, 3));
  const staying = random.shuffle(outgoing).slice(0, random.int(1, 2)).sort();
  const voters = [...staying, ...servers.slice(outgoing.length)];
  const sets = Array.from({ length: SETS }, () =>
    random
      .shuffle(servers)
      .slice(0, random.int(3, servers.length - 2))
      .sort(),
  );
  const wins = (set: readonly string[]) =>
    jointVote({ voters, outgoing }, (id) => set.includes(id)) === "won";
  const [winning, losing] = [sets.filter(wins), sets.filter((set) => !wins(set))];
  if (new Set(sets.map(votesId)).size < SETS || winning.length === 0) return null;
  // A majority of all the servers has to be among the sets that lose, because that's the usual mistake.
  if (!losing.some(({ length }) => length >= majority(servers.length))) return null;

  const run = new Director(scenario, [
    `set servers ${servers.length}`,
    `set voters ${outgoing.length}`,
    "set method joint",
    "set workload off",
    "set election-timeout 600ms",
    "latency all 100ms",
    "hold timers",
  ]);
  run.act("fire n1 electionTimeout");
  run.wait(800);
  run.act(`client a1 members ${voters.join("+")} via n1`);
  const isJoint = (id: string) =>
    raftOf(run.world.node(id))!.members.configuration.outgoing.length > 0;
  run.waitFor(() => servers.every(isJoint), 2_000);
  run.act("crash n1");
  run.wait(700);
  run.act("restart n1");

  const names = (ids: readonly string[]) => ids.map(run.nameOf);
  const question: JointQuestion = {
    form: "joint",
    servers: names(servers),
    oldVoters: names(outgoing),
    newVoters: names(voters),
    votes: sets.map(names),
  };
  const reasons = voteReasons(question);
  // A new leader ends joint consensus, so the run tries only one winning set, and tries it last.
  for (const set of [...losing, winning[0]!]) {
    const id = votesId(names(set));
    run.isolate(set, servers);
    run.say(reasons.get(id)!, [id]);
    run.wait(200);
    run.act(`fire ${set[0]} electionTimeout`);
    run.wait(550);
  }
  const elected = winning[0]!;
  run.say(`${run.nameOf(elected[0]!)} becomes the leader.`, [votesId(names(elected))]);
  run.wait(100);
  return {
    task: "Which sets of votes elect a leader?",
    instructions:
      "A Raft cluster is changing its members with joint consensus, and every server has the joint configuration in its log. Select each set of votes that is enough to win an election.",
    question,
    solution: winning.map((set) => votesId(names(set))),
    worked: run.worked({
      summary: `A candidate needs two separate majorities: ${majority(outgoing.length)} of the old servers and ${majority(voters.length)} of the new ones. In the run, a partition limits each candidate to one set of voters.`,
      places: circle(servers),
      pace: 0.25,
    }),
  };
}
