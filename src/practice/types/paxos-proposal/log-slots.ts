/** Two Multi-Paxos leaders crash with slots still open, and a third one takes over. */
import { listOf } from "../../../sim/text/plural.ts";
import { scenario } from "../../../lessons/multi-paxos/scenario.ts";
import { entryAt, lastSlot, type Command } from "../../../protocols/multi-paxos/log.ts";
import type { ReceivedMessage } from "../../../protocols/multi-paxos/messages.ts";
import { servers } from "../../../protocols/multi-paxos/state.ts";
import type { Random } from "../../random.ts";
import { column, Director, nodeIds } from "../../director.ts";
import type { Draft } from "../../problem.ts";
import { ANY, NO_OP, type Answer, type Question } from "./question.ts";
import { explain, reportedValues } from "./reasons.ts";

const SERVERS = nodeIds("n", 5);
/** The canvas shows only the last four slots of a log. */
const SLOTS = [1, 2, 3, 4];
const PASSENGERS = ["Ada", "Cy", "Dee", "Eli", "Fay", "Gus", "Hal", "Ida", "Jo"];

const valueOf = ({ request }: Command): string =>
  request ? String(request.operation.value) : NO_OP;

/** Returns the accept requests in flight for one slot. */
const acceptsFor = (run: Director, slot: number) =>
  run
    .inFlight("Accept")
    .filter(({ message }) => (message as unknown as ReceivedMessage<"Accept">).slot === slot);

/** Starts phase 1 with only these peers, and returns whether the server becomes the leader. */
function takeOver(run: Director, id: string, peers: readonly string[]): boolean {
  run.act(`fire ${id} electionTimeout`);
  run.deliverOnly(run.inFlight("Prepare"), peers);
  return run.waitFor(() => run.world.node(id).stateName.startsWith("leader"), 250);
}

export function drawLogSlots(random: Random): Draft<Question, Answer> | null {
  const run = new Director(scenario, [
    "set servers 5",
    "set workload off",
    "latency all 100ms",
    "hold timers",
  ]);
  const logOf = (id: string) => servers.getContext(run.world.node(id))!.log;
  const [first, second, ...shuffled] = random.shuffle(SERVERS) as [string, string, ...string[]];
  const [hidden, ...voters] = shuffled as [string, ...string[]];
  const names = random.shuffle(PASSENGERS);

  /** Proposes commands up to a slot and crashes. Each slot reaches at most one follower, so none is chosen. */
  function lead(id: string, lastProposed: number, receiversOf: (slot: number) => string[]): void {
    for (let slot = 1; slot <= lastProposed; slot++) {
      if (slot > lastSlot(logOf(id))) {
        run.act(`client c1 write 12F ${names.pop()} via ${id}`);
        run.wait(100);
        run.giveUp("c1");
      }
      run.deliverOnly(acceptsFor(run, slot), receiversOf(slot));
    }
    run.act(`crash ${id}`);
    run.wait(200);
  }

  const contested = random.int(2, 3);
  const empty = random.pick(SLOTS.filter((slot) => slot !== contested));
  const oneOf = (slot: number, ids: readonly string[]) =>
    slot === empty || (slot !== contested && random.chance(0.15)) ? [] : [random.pick(ids)];
  takeOver(run, first, voters);
  // The second leader never hears from `hidden`, so it proposes something else for the slots that went there.
  lead(first, random.int(3, 4), (slot) => oneOf(slot, slot < contested ? voters : [hidden]));
  if (!takeOver(run, second, voters) && !takeOver(run, second, voters)) return null;
  lead(second, random.int(3, 4), (slot) => oneOf(slot, slot === contested ? voters : shuffled));

  const survivors = shuffled.toSorted();
  const leader = random.pick(voters);
  const peers = survivors.filter((id) => id !== leader);
  const cases = SLOTS.map((slot) => {
    const reports = survivors.map((id) => {
      const entry = entryAt(logOf(id), slot);
      const accepted = entry && { ballot: entry.ballot, value: valueOf(entry.command) };
      return { from: run.nameOf(id), accepted };
    });
    const values = reportedValues({ reports }).filter((value) => value !== NO_OP);
    return { id: `Slot ${slot}`, reports, choices: [...values.sort(), NO_OP, ANY] };
  });
  if (!cases.some((which) => reportedValues(which).length > 1)) return null;

  const proposer = run.nameOf(leader);
  const question = { proposer, acceptors: null, cases };
  run.say(`${proposer} asks ${listOf(peers.map(run.nameOf))} what they accepted in every slot.`);
  run.wait(100);
  if (!takeOver(run, leader, peers)) return null;
  const solution: Record<string, string> = {};
  for (const [i, which] of cases.entries()) {
    const accept = acceptsFor(run, SLOTS[i]!)[0]?.message as ReceivedMessage<"Accept"> | undefined;
    solution[which.id] = accept ? valueOf(accept.command) : ANY;
  }
  for (const which of cases) {
    run.say(explain(question, which, solution[which.id]!), [which.id]);
    run.wait(80);
  }
  return {
    task: `What must ${proposer} propose in each slot?`,
    instructions: `Two Multi-Paxos leaders crashed, and ${proposer} is taking over with promises from three of the five servers, including itself. Each promise lists what that server accepted. No client is waiting, and the new leader leaves no gaps in its log. Choose “any” for a slot that stays free for a new command.`,
    question,
    solution,
    worked: run.worked({
      summary:
        "In each slot, a new leader proposes the reported value with the highest ballot. It fills the gaps before the last reported slot with no-ops, and the slots after that are free.",
      places: column(SERVERS, 0.5),
      pace: 0.1,
    }),
  };
}
