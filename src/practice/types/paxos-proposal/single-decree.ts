/** Three proposers each crash partway through phase 2, and then a fourth hears from three different majorities. */
import { listOf } from "../../../sim/text/plural.ts";
import { scenario } from "../../../lessons/paxos/scenario.ts";
import { binding } from "../../../protocols/paxos/proposer-state.ts";
import { acceptors, proposers } from "../../../protocols/paxos/selectors.ts";
import type { Random } from "../../random.ts";
import { column, Director, nodeIds } from "../../director.ts";
import type { Draft } from "../../problem.ts";
import { ANY, type Answer, type Question } from "./question.ts";
import { explain, reportedValues } from "./reasons.ts";

const ACCEPTORS = nodeIds("a", 5);
const PROPOSER = "p4";

/** Every set of three acceptors, which is what remains after leaving out two. */
const MAJORITIES = ACCEPTORS.flatMap((first, i) =>
  ACCEPTORS.slice(i + 1).map((second) => ACCEPTORS.filter((id) => id !== first && id !== second)),
);

/** Lets only `quorum` receive the prepare requests in flight, and plays until the accept requests leave. */
function finishPhase1(run: Director, quorum: readonly string[]): void {
  run.deliverOnly(run.inFlight("Prepare"), quorum);
  run.waitFor(() => run.inFlight("Accept").length > 0, 500);
}

export function drawSingleDecree(random: Random): Draft<Question, Answer> | null {
  const run = new Director(scenario, [
    "set start hand",
    "set proposers 4",
    "set disks fast",
    "latency all 100ms",
  ]);
  for (const id of nodeIds("p", 3)) {
    run.act(`fire ${id} begin`);
    finishPhase1(run, random.pick(MAJORITIES));
    run.deliverOnly(
      run.inFlight("Accept"),
      random.shuffle(ACCEPTORS).slice(0, random.pick([1, 1, 2])),
    );
    run.act(`crash ${id}`);
    run.wait(250);
  }
  const stateOf = (id: string) => acceptors.getContext(run.world.node(id))!;
  const acceptedBy = (id: string) => {
    const { accepted } = stateOf(id);
    return accepted && { ballot: accepted.number, value: accepted.value };
  };
  const reportsOf = (quorum: readonly string[]) =>
    quorum.map((id) => ({ from: run.nameOf(id), accepted: acceptedBy(id) }));
  const boundTo = (quorum: readonly string[]) =>
    binding({ promises: quorum.map((from) => ({ from, accepted: stateOf(from).accepted })) })
      ?.value;

  const shuffled = random.shuffle(MAJORITIES);
  const contested = shuffled.find((ids) => reportedValues({ reports: reportsOf(ids) }).length > 1);
  if (!contested) return null;
  // The other two majorities lead to different answers, if they can.
  const quorums = [contested];
  for (const quorum of shuffled)
    if (quorums.every((other) => boundTo(other) !== boundTo(quorum))) quorums.push(quorum);
  if (quorums.length < 2) return null;
  const asked = random.shuffle([...new Set([...quorums, ...shuffled])].slice(0, 3));

  const proposer = run.nameOf(PROPOSER);
  const choices = [...reportedValues({ reports: reportsOf(ACCEPTORS) }).sort(), ANY];
  const question: Question = {
    proposer,
    acceptors: ACCEPTORS.map((id) => ({
      name: run.nameOf(id),
      promised: stateOf(id).promised,
      accepted: acceptedBy(id),
    })),
    cases: asked.map((ids) => ({
      id: listOf(ids.map(run.nameOf)),
      reports: reportsOf(ids),
      choices,
    })),
  };
  const solution: Record<string, string> = {};
  for (const [i, which] of question.cases.entries()) {
    const lost = i > 0 ? "The accept requests are lost, so no acceptor’s value changes. " : "";
    run.say(`${lost}${proposer} starts a new ballot that reaches only ${which.id}.`, [which.id]);
    if (i > 0) run.deliverOnly(run.inFlight("Accept"), []);
    run.wait(100);
    if (i === 0) run.act(`fire ${PROPOSER} begin`);
    else run.act(`fire ${PROPOSER} phaseTimeout`, `fire ${PROPOSER} backoff`);
    finishPhase1(run, asked[i]!);
    const { proposal, config } = proposers.getContext(run.world.node(PROPOSER))!;
    const sent = (solution[which.id] = proposal!.value === config.value ? ANY : proposal!.value);
    run.say(explain(question, which, sent), [which.id]);
    run.wait(80);
  }
  run.wait(250);
  return {
    task: `Which value must ${proposer} propose?`,
    instructions: `Three Paxos proposers crashed and left the acceptors in this state. ${proposer} now prepares a higher ballot than any of them. For each majority that might answer, choose the value that goes in the accept requests.`,
    question,
    solution,
    worked: run.worked({
      summary:
        "A proposer must adopt the value of the highest-ballot proposal that its promises report. It can’t see the other acceptors, and it’s free to choose only if no promise reports a proposal.",
      places: [...column([PROPOSER], 0.15), ...column(ACCEPTORS, 0.75)],
      pace: 0.1,
    }),
  };
}
