/** Explains what a participant does after the crash, for the worked solution and for feedback. */
import { listOf } from "../../../sim/text/plural.ts";
import type { NodeLog, Outcome, Question } from "./question.ts";

export const hasDecided = ({ log }: NodeLog): boolean =>
  log.includes("commit") || log.includes("abort");

/** Returns a sentence that says why a running participant ends up with `outcome`. */
export function explain(question: Question, node: NodeLog, outcome: Outcome): string {
  const { protocol, groups, crashed } = question;
  const { name } = node;
  if (hasDecided(node)) return `${name} already logged ${outcome}, and a decision is final.`;
  if (node.log.length === 0) return `${name} never voted, so it aborts when a peer asks.`;
  const group = groups.find((nodes) => nodes.some((other) => other.name === name))!;
  const decided = group.find(hasDecided);
  if (decided) return `${name} ${outcome}s, because it learns the decision from ${decided.name}.`;
  const silent = group.find(({ log }) => log.length === 0);
  if (silent)
    return `${name} aborts, because ${silent.name} never voted, so nobody can have committed.`;
  const peers = listOf(group.flatMap((other) => (other.name === name ? [] : other.name)));
  if (protocol === "2PC")
    return peers === ""
      ? `${name} waits, because it voted yes and has nobody to ask for the decision.`
      : `${name} waits, because it can reach only ${peers}, who also voted yes and can’t know the decision.`;
  if (outcome === "wait")
    return `${name} waits, because its group has ${group.length} of the ${groups.flat().length + crashed.length - 1} participants, which isn’t a majority.`;
  const quorum = protocol === "E3PC" ? "its group is a majority and " : "";
  const holder = [node, ...group].find(({ log }) => log.includes("pre-commit"));
  return holder
    ? `${name} commits, because ${quorum}${holder === node ? "it" : holder.name} has a pre-commit.`
    : `${name} aborts, because ${quorum}neither it nor anyone it can reach has a pre-commit.`;
}
