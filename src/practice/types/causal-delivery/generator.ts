/** Deliver or hold? The solution is what one member of a causal broadcast group did in the run. */
import { listOf } from "../../../sim/text/plural.ts";
import { scenario } from "../../../lessons/causal-broadcast/scenario.ts";
import type { Member } from "../../../protocols/causal-broadcast/machine.ts";
import { isSame, type Post, type PostId } from "../../../protocols/causal-broadcast/post.ts";
import { MILLISECOND } from "../../../sim/time.ts";
import { formatStamp } from "../../diagram-run.ts";
import { keepDrawing, type Random } from "../../random.ts";
import { gradeParts, markOf, type Generator, type Part } from "../../generator.ts";
import { play, unobserved, type Played } from "../../play.ts";
import type { Step } from "../../problem.ts";
import type { Answer, Arrival, Question } from "./question.ts";

const UNOBSERVED = unobserved(scenario);

const MEMBERS = ["ann", "bob", "cat"];
/** The times of the first message in question, of its earliest arrival, and of the run's end, in simulated ms. */
const FIRST_SEND = 400;
const FIRST_ARRIVAL = 1_000;
/** The run ends before the members start to repair gaps, which they do at 2 s. */
const END = 1_950;

export const generator: Generator<Question, Answer> = {
  generate(random) {
    const receiver = random.int(0, 2);
    const hasStraggler = random.chance(0.4);
    return keepDrawing(() => {
      const played = play(
        UNOBSERVED,
        scriptOf(random, MEMBERS[receiver]!, hasStraggler),
        END * MILLISECOND,
      );
      const { question, order, steps, largestRelease } = readRun(played, receiver);
      const held = question.arrivals.map(({ id }) => id).filter((id) => !order.includes(id));
      if (largestRelease < 2 || held.length > 0 !== hasStraggler) return null;
      const name = question.members[receiver]!;
      const rest = held.length > 0 ? `, and keeps holding ${listOf(held)}` : "";
      const summary = `${name} delivers ${listOf(order)}${rest}. A message is ready when its sender’s entry is one more than in ${name}’s vector, and no other entry is larger.`;
      return {
        task: `In what order does ${name} deliver these messages?`,
        instructions: `${name} delivers each message as soon as causal order allows. Select the messages in that order, and leave out any that stay in the hold-back queue.`,
        question,
        solution: { order },
        worked: played.worked({ summary, steps, from: (FIRST_SEND - 20) * MILLISECOND, pace: 0.1 }),
      };
    });
  },

  grade({ question, solution }, { order }) {
    const { arrivals } = question;
    const name = question.members[question.receiver]!;
    const precedes = (a: Arrival, b: Arrival): boolean =>
      a !== b && a.stamp.every((entry, i) => entry <= b.stamp[i]!);
    // A message is delivered at the last arrival among itself and its causes.
    const readyAt = (arrival: Arrival): number =>
      arrivals.findLastIndex((other) => other === arrival || precedes(other, arrival));
    const delivered = arrivals.filter(({ id }) => solution.order.includes(id));
    const parts = arrivals.map((arrival): Part => {
      const { id } = arrival;
      if (!delivered.includes(arrival))
        return {
          id,
          mark: markOf(order.length > 0 && !order.includes(id)),
          mistake: `${name} keeps holding ${id}, because a message that it depends on hasn’t arrived.`,
        };
      if (!order.includes(id))
        return {
          id,
          mark: "wrong",
          mistake: `${name} can deliver ${id} once ${arrivals[readyAt(arrival)]!.id} has arrived.`,
        };
      const later = delivered.filter(
        (other) => !order.slice(0, order.indexOf(id)).includes(other.id),
      );
      const cause = later.find((other) => precedes(other, arrival));
      if (cause)
        return {
          id,
          mark: "wrong",
          mistake: `The timestamp ${formatStamp(arrival.stamp)} shows that ${id} depends on ${cause.id}, which has to come first.`,
        };
      const sooner = later.find((other) => readyAt(other) < readyAt(arrival));
      if (sooner)
        return {
          id,
          mark: "wrong",
          mistake: `${name} delivers ${sooner.id} before ${id}, because it’s ready sooner.`,
        };
      return { id, mark: "right" };
    });
    return gradeParts(parts, "Each message waits for its causes, and no longer.");
  },
};

/** Returns a script in which the receiver gets five messages out of order. A straggler is a sixth that doesn't arrive in time. */
function scriptOf(random: Random, receiver: string, hasStraggler: boolean): string[] {
  const senders = MEMBERS.filter((id) => id !== receiver);
  const earlier = Array.from(
    { length: random.int(1, 4) },
    (_, i) => `at ${50 + 70 * i}ms fire ${random.pick(MEMBERS)} nextQuestion`,
  );
  const slots = random.shuffle([0, 1, 2, 3, 4]);
  if (hasStraggler) slots.splice(random.int(3, 4), 0, 8);
  const turns = random.shuffle(
    [...senders, ...senders, random.pick(senders), random.pick(senders)].slice(0, slots.length),
  );
  const sends = slots.flatMap((slot, i) => {
    const time = FIRST_SEND + 90 * i;
    const sender = turns[i]!;
    return [
      `at ${time}ms latency ${sender}>${receiver} ${FIRST_ARRIVAL + 200 * slot - time}ms`,
      // On a slow link, the other sender's next message is concurrent with this one.
      `at ${time}ms latency ${senders.join("-")} ${random.chance(0.3) ? 150 : 60}ms`,
      `at ${time}ms fire ${sender} nextQuestion`,
    ];
  });
  return ["set workload off", "set answers nobody", "latency all 40ms", ...earlier, ...sends];
}

function readRun({ events, nameOf }: Played, receiver: number) {
  const name = nameOf(MEMBERS[receiver]!);
  const vector = MEMBERS.map(() => 0);
  const posts: Post[] = [];
  const idOf = (post: PostId): string => `m${posts.findIndex((other) => isSame(other, post)) + 1}`;
  const stampOf = (post: Pick<Member, "vector">): number[] => MEMBERS.map((id) => post.vector[id]!);
  let start = vector;
  const order: string[] = [];
  const steps: Step[] = [];
  let largestRelease = 0;
  for (const event of events) {
    if (event.node !== MEMBERS[receiver]) continue;
    const isAsked = event.time >= FIRST_ARRIVAL * MILLISECOND;
    if (event.type === "deliver" && isAsked) {
      if (posts.length === 0) start = [...vector];
      posts.push(event.data.message as unknown as Post);
    }
    if (event.type !== "log") continue;
    const post = event.data.data as unknown as Post & { readonly missing: readonly PostId[] };
    if (event.data.name !== "held") vector[MEMBERS.indexOf(post.sender)] = post.number;
    if (!isAsked) continue;
    const id = idOf(post);
    // The canvas shows a message's text and timestamp, but not its ID.
    const { text: words } = posts.find((other) => isSame(other, post))!;
    const message = `${id}, “${words}” ${formatStamp(stampOf(post))}`;
    const say = (text: string) => steps.push({ at: event.time, text, focus: [id] });
    if (event.data.name === "held") {
      const missing = post.missing.map(
        ({ sender, number }) => `${nameOf(sender)}’s message number ${number}`,
      );
      say(`${name} holds ${message}, because ${listOf(missing)} must be delivered first.`);
      continue;
    }
    order.push(id);
    const released = steps.filter(({ at }) => at === event.time).length;
    largestRelease = Math.max(largestRelease, released);
    const action =
      released > 0 ? `That releases ${message}` : `On arrival, ${name} delivers ${message}`;
    say(`${action}. ${name}’s vector becomes ${formatStamp(vector)}.`);
  }
  const arrivals = posts.map((post) => ({
    id: idOf(post),
    sender: MEMBERS.indexOf(post.sender),
    stamp: stampOf(post),
  }));
  const question: Question = { members: MEMBERS.map(nameOf), receiver, vector: start, arrivals };
  return { question, order, steps, largestRelease };
}
