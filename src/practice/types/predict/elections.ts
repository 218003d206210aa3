/** Asks for the winner and the message counts of a ring election (Chang and Roberts 1979) or a bully election. */
import { listOf, MILLISECOND, plural } from "#sdk";
import { scenario } from "../../../lessons/leader-election/scenario.ts";
import type { Election } from "../../../protocols/leader-election/messages.ts";
import { rankOf } from "../../../protocols/leader-election/state.ts";
import type { Random } from "../../random.ts";
import { Director, nodeIds } from "../../director.ts";
import { gradeParts, markOf } from "../../generator.ts";
import type { Draft, Grade } from "../../problem.ts";
import type { Answer, ElectionQuestion } from "./question.ts";

type Problem = Draft<ElectionQuestion, Answer>;

/** Every message takes this many simulated ms. */
const HOP = 100;

const messages = (count: number, type: string): string =>
  plural(count, `{n} ${type} message`, `{n} ${type} messages`);

/** Reads an election that began at `start` (simulated µs) from the trace. */
function readElection(run: Director, start: number, types: readonly string[]) {
  const sends = (type: string) =>
    run.events.flatMap((event) =>
      event.type === "send" && event.time >= start && event.data.message.type === type
        ? [event]
        : [],
    );
  const announcement = sends("Coordinator")[0]!;
  const winner = run.nameOf(announcement.node!);
  const numbers = Object.fromEntries(types.map((type) => [type, sends(type).length]));
  const counts = listOf(types.map((type) => messages(numbers[type]!, type)));
  return {
    sends,
    winner,
    wonAt: announcement.time,
    solution: { selected: [winner], numbers },
    summary: `${winner} wins because it has the highest ID among the running processes. The election takes ${counts}.`,
  };
}

function describe(run: Director, starters: readonly string[]): ElectionQuestion["processes"] {
  return run.world.nodes.map(({ spec: { id }, status }) => ({
    name: run.nameOf(id),
    state: status === "crashed" ? "crashed" : starters.includes(id) ? "starts" : "idle",
  }));
}

export function drawRing(random: Random): Problem | null {
  const n = random.int(5, 7);
  const run = new Director(scenario, [
    `seed ${random.int(1, 1_000_000)}`,
    "set algorithm ring",
    `set nodes ${n}`,
    `latency all ${HOP}ms`,
    "hold timers",
  ]);
  const starters = random.shuffle(nodeIds("n", n - 1)).slice(0, random.int(1, 2));
  const types = ["Election", "Coordinator"];
  const question = { form: "ring", processes: describe(run, starters), messages: types } as const;
  run.act(...starters.map((id) => `fire ${id} call`));
  run.waitFor(() => run.world.packets.size === 0, 3 * n * HOP);
  const { sends, winner, wonAt, solution, summary } = readElection(run, 0, types);
  // With one initiator, the best case takes N Election messages and the worst takes 2N − 1.
  if (sends("Election").length <= n || sends("Election").length >= 2 * n - 1) return null;

  const candidateOf = ({ data }: ReturnType<typeof sends>[number]) =>
    (data.message as unknown as Election).candidate;
  for (const candidate of new Set(sends("Election").map(candidateOf))) {
    const trip = sends("Election").filter((send) => candidateOf(send) === candidate);
    const [name, end] = [run.nameOf(candidate), run.nameOf(trip.at(-1)!.peer!)];
    const fate = name === end ? "goes all the way around" : `stops at ${end}, whose ID is higher`;
    const text = `${name} sends its own ID, which ${fate}. That takes ${messages(trip.length, "Election")}.`;
    run.say(text, [name], trip[0]!.time);
  }
  run.say(
    `${winner} gets its own ID back and announces its win to the whole ring.`,
    [winner],
    wonAt,
  );
  run.wait(HOP);
  return {
    task: "Who wins this ring election, and how many messages does it take?",
    instructions:
      "The marked processes start a Chang–Roberts election at the same time, and messages travel clockwise at the same speed. A process forwards a higher ID. It discards a lower ID, and sends its own instead if it hasn’t sent anything yet. The winner’s announcement goes all the way around.",
    question,
    solution,
    worked: run.worked({ summary, pace: 0.1 }),
  };
}

export function drawBully(random: Random): Problem | null {
  const ids = nodeIds("n", random.int(5, 8));
  const crashed = [ids.at(-1)!, ...random.shuffle(ids.slice(0, -1)).slice(0, random.int(0, 2))];
  const running = ids.filter((id) => !crashed.includes(id));
  // The lowest running process would start the worst case, and the highest would start the best.
  if (running.length < 4) return null;
  const starter = random.pick(running.slice(1, -1));
  const run = new Director(scenario, [`set nodes ${ids.length}`, `latency all ${HOP}ms`]);
  run.wait(1_500);
  run.act(...crashed.map((id) => `crash ${id}`));
  run.wait(200);
  const types = ["Election", "OK", "Coordinator"];
  const question = { form: "bully", processes: describe(run, [starter]), messages: types } as const;
  const start = run.world.time;
  run.act(`fire ${starter} leaderTimeout`);
  run.wait(7 * HOP);
  const { sends, winner, wonAt, solution, summary } = readElection(run, start, types);

  for (const id of running.filter((other) => rankOf(other) >= rankOf(starter))) {
    const own = sends("Election").filter(({ node }) => node === id);
    const answers = sends("OK").filter(({ peer }) => peer === id).length;
    const name = run.nameOf(id);
    const text = `${name} sends ${messages(own.length, "Election")} to ${listOf(own.map(({ peer }) => run.nameOf(peer!)))}, and gets ${messages(answers, "OK")} back.`;
    run.say(text, [name], id === starter ? start : start + HOP * MILLISECOND);
  }
  const announcements = messages(sends("Coordinator").length, "Coordinator");
  run.say(
    `${winner} times out, wins, and sends ${announcements} to the lower IDs.`,
    [winner],
    wonAt,
  );
  return {
    task: "Who wins this bully election, and how many messages does it take?",
    instructions: `${run.nameOf(starter)} is the only process to notice that the leader crashed. Each process holds at most one election, and the winner announces itself to every lower ID. Nobody knows for sure who is down, so count the messages to crashed processes too.`,
    question,
    solution,
    worked: run.worked({ summary, pace: 0.1 }),
  };
}

const COUNTING_RULES: Readonly<Record<string, string>> = {
  "ring Election":
    "Each ID travels until it reaches a higher one, and the highest makes a full lap",
  "ring Coordinator": "The announcement crosses every link once",
  "bully Election": "The initiator and each running process above it contact every higher ID",
  "bully OK": "A running process answers every Election message that it gets",
  "bully Coordinator": "The winner tells every lower ID, running or not",
};

export function gradeElection(question: ElectionQuestion, solution: Answer, answer: Answer): Grade {
  const [winner] = solution.selected as [string];
  const [given = winner] = answer.selected;
  return gradeParts(
    [
      {
        id: given,
        mark: markOf(answer.selected.includes(winner)),
        mistake: `${winner} wins, because it has the highest ID among the running processes.`,
      },
      ...question.messages.map((type) => ({
        id: type,
        mark: markOf(answer.numbers[type] === solution.numbers[type]),
        mistake: `${COUNTING_RULES[`${question.form} ${type}`]}, which makes ${messages(solution.numbers[type]!, type)}.`,
        weight: type === "Election" ? 2 : 1,
      })),
    ],
    `That’s ${Object.values(solution.numbers).reduce((sum, count) => sum + count)} messages in all.`,
  );
}
