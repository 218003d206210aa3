/** Generates and grades questions about Raft's election restriction (Ongaro & Ousterhout 2014, §5.4.1). */
import { listOf, majority } from "#sdk";
import { logIn, raftOf } from "../../../protocols/raft/selectors.ts";
import { keepDrawing, type Random } from "../../random.ts";
import { column, type Director } from "../../director.ts";
import { gradeParts, markOf, type Generator } from "../../generator.ts";
import type { Draft } from "../../problem.ts";
import { selectionParts } from "../../selection.ts";
import { campaign, playHistory, SERVERS, votersFor } from "./history.ts";
import { longestLength, voteId, type Answer, type Question, type ServerLog } from "./question.ts";

/** A longer log doesn't fit on a phone. */
const MAX_ENTRIES = 8;

const endOf = ({ terms }: ServerLog): string => `term ${terms.at(-1)} at index ${terms.length}`;

/** Returns how many entries all of these logs start with. */
function sharedPrefix([first, ...others]: readonly ServerLog[]): number {
  const { terms } = first!;
  const differs = terms.findIndex((term, i) => others.some((log) => log.terms[i] !== term));
  return differs < 0 ? terms.length : differs;
}

/** Lets a server learn the current term from one peer, so that only its log can cost it votes. Returns whether it did. */
function learnTerm(run: Director, id: string): boolean {
  const termOf = (server: string) => raftOf(run.world.node(server))!.currentTerm;
  const newest = SERVERS.reduce((a, b) => (termOf(b) > termOf(a) ? b : a));
  if (termOf(id) === termOf(newest)) return true;
  run.isolate([id, newest], SERVERS);
  campaign(run, id);
  return termOf(id) === termOf(newest);
}

function draw(random: Random): Draft<Question, Answer> | null {
  const history = playHistory(random);
  if (!history) return null;
  const { run, committed } = history;
  const servers = SERVERS.map((id) => ({
    id,
    name: run.nameOf(id),
    terms: logIn(run.world.node(id)).entries.map(({ term }) => term),
    voters: votersFor(run, id).flatMap((voter) => (voter === id ? [] : run.nameOf(voter))),
  }));
  const question = { logs: servers.map(({ name, terms }) => ({ name, terms })) };
  // An empty log has no last term for the feedback to name.
  if (servers.some(({ terms }) => terms.length === 0)) return null;
  const length = longestLength(question);
  const winners = servers.filter(({ voters }) => voters.length + 1 >= majority(SERVERS.length));
  if (length > MAX_ENTRIES || winners.some(({ terms }) => terms.length === length)) return null;
  // The learner sees only the logs, so they have to determine the run's commit index.
  if (sharedPrefix(winners) !== committed) return null;

  const loser = servers.find(({ terms }) => terms.length === length)!;
  const winner = winners.reduce((a, b) => (b.voters.length < a.voters.length ? b : a));
  if (!learnTerm(run, loser.id) || !learnTerm(run, winner.id)) return null;
  run.act("heal");
  const prefix = committed === 1 ? "the first entry" : `the first ${committed} entries`;
  run.say(`No log is longer than ${loser.name}’s, which ends with ${endOf(loser)}.`, [loser.name]);
  run.wait(300);
  campaign(run, loser.id);
  const refusers = servers.filter(({ name }) => ![loser.name, ...loser.voters].includes(name));
  const refusing = refusers.map(({ name }) => name);
  run.say(
    `${loser.name} asks for votes, but ${listOf(refusing)} refuse because their logs end with a later term.`,
    refusing,
  );
  run.wait(500);
  run.say(`${winner.name} tries next. Its log ends with ${endOf(winner)}.`, [winner.name]);
  campaign(run, winner.id);
  run.say(
    `${listOf(winner.voters)} vote for ${winner.name}. With its own vote, that’s a majority.`,
    winner.voters.map((voter) => voteId(voter, winner.name)),
  );
  run.wait(700);
  run.say(
    `${winner.name} overwrites every entry that conflicts with its log. Any winner would have kept ${prefix}.`,
    ["committed"],
  );
  run.wait(200);
  return {
    task: "Which servers can win the next election?",
    instructions:
      "The Raft leader crashed and restarted, and all five servers can reach each other. Each entry shows its term. Mark each server that can win, and select every other server whose log allows it to vote for that one. Then select the last committed index, which no future leader can overwrite.",
    question,
    solution: {
      winners: Object.fromEntries(winners.map(({ name, voters }) => [name, voters])),
      committed,
    },
    worked: run.worked({
      summary: `${listOf(winners.map(({ name }) => name))} can win. A voter compares the terms of the last entries first, and uses length only to break a tie. Every possible winner has ${prefix}, so the commit index is ${committed}.`,
      places: column(SERVERS, 0.5),
      pace: 0.25,
    }),
  };
}

/** Returns a sentence that says why a voter grants or refuses its vote. */
function explainVote(voter: ServerLog, candidate: ServerLog): string {
  const [own, other] = [voter.terms.at(-1)!, candidate.terms.at(-1)!];
  const [v, c] = [voter.name, candidate.name];
  if (own > other)
    return `${v} refuses ${c}, because its last term is ${own} and ${c}’s is ${other}.`;
  if (own < other)
    return `${v} would vote for ${c}, because its last term is ${own} and ${c}’s is ${other}.`;
  return voter.terms.length > candidate.terms.length
    ? `${v} refuses ${c}, because both logs end with term ${own} and ${v}’s is longer.`
    : `${v} would vote for ${c}, because both logs end with term ${own} and ${c}’s is at least as long.`;
}

function explainCommit({ logs }: Question, solution: Answer, given: number | null): string {
  if (given === null) return "You didn’t select the last committed index.";
  const committed = solution.committed!;
  if (given < committed)
    return `Every possible winner has the same entry at index ${committed}, so that entry is committed too.`;
  const winners = logs.filter(({ name }) => name in solution.winners);
  const next = committed + 1;
  const lacking = winners.find(({ terms }) => terms.length < next);
  const other = winners.find(({ terms }) => terms[committed] !== winners[0]!.terms[committed]);
  return lacking
    ? `Index ${next} isn’t committed, because ${lacking.name} can win without it.`
    : `Index ${next} isn’t committed, because ${winners[0]!.name} and ${other!.name} can both win and have different entries there.`;
}

export const generator: Generator<Question, Answer> = {
  generate: (random) => keepDrawing(() => draw(random)),
  grade({ question, solution }, answer) {
    const logOf = (name: string) => question.logs.find((log) => log.name === name)!;
    const winners = Object.keys(solution.winners);
    const explainWinner = (name: string): string =>
      winners.includes(name)
        ? `${name} can win with the votes of ${listOf(solution.winners[name]!)}.`
        : `${name} can’t win. Its log ends with ${endOf(logOf(name))}, so ${listOf(winners)} are all more up to date.`;
    const votes = winners.flatMap((name) => {
      const ids = (voters: readonly string[] = []) =>
        voters.flatMap((voter) => (voter === name ? [] : voteId(voter, name)));
      const explain = (id: string) => explainVote(logOf(id.split(">")[0]!), logOf(name));
      const [given, right] = [ids(answer.winners[name]), ids(solution.winners[name])];
      const parts = selectionParts(given, right, explain, 1 / winners.length);
      // A missed winner is one mistake, so its votes aren't explained again.
      return name in answer.winners
        ? parts
        : parts.map((part) => ({ ...part, mistake: explainWinner(name) }));
    });
    return gradeParts(
      [
        ...selectionParts(Object.keys(answer.winners), winners, explainWinner, 2),
        {
          id: "committed",
          mark: markOf(answer.committed === solution.committed),
          mistake: explainCommit(question, solution, answer.committed),
        },
        ...votes,
      ],
      "A later last term beats a longer log.",
    );
  },
};
