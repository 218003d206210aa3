/** The complaints at the help desk, and the test of whether a guarantee prevents one. */

type Kind = "read" | "write";

/** A pair of requests from one client. A guarantee makes its `second` kind wait for its `first`. */
interface Pair {
  readonly first: Kind;
  readonly second: Kind;
}

export interface Guarantee extends Pair {
  readonly name: string;
}

/** The answer for a complaint that no session guarantee prevents. */
export const NONE = { name: "None of them" } as const;

export type Answer = Guarantee | typeof NONE;

export interface Screen {
  readonly caption: string;
  readonly emblem: string;
  readonly text: string;
}

export interface Complaint extends Pair {
  readonly client: string;
  /** Who made the first request, if it wasn't the client. */
  readonly author?: string;
  readonly says: string;
  readonly thanks: string;
  readonly story: readonly [Screen, Screen];
  /** How the story ends without the right guarantee, and with it if there is one. */
  readonly broken: Screen;
  readonly fixed?: Screen;
}

export const GUARANTEES: readonly Guarantee[] = [
  { name: "Read your writes", first: "write", second: "read" },
  { name: "Monotonic writes", first: "write", second: "write" },
  { name: "Monotonic reads", first: "read", second: "read" },
  { name: "Writes follow reads", first: "read", second: "write" },
];

export const COMPLAINTS: readonly Complaint[] = [
  {
    client: "c2",
    first: "read",
    second: "read",
    says: "Who took away our goal?",
    thanks: "Still ahead. Go, team!",
    story: [
      { caption: "He checks", emblem: "soccer-ball", text: "2 to 1" },
      { caption: "He reloads", emblem: "hourglass-not-done", text: "Loading" },
    ],
    broken: { caption: "He sees", emblem: "soccer-ball", text: "1 to 1" },
    fixed: { caption: "He sees", emblem: "trophy", text: "2 to 1" },
  },
  {
    client: "c1",
    first: "write",
    second: "write",
    says: "I slept through my exam!",
    thanks: "I made it to the exam!",
    story: [
      { caption: "She sets", emblem: "alarm-clock", text: "11:00" },
      { caption: "Then she sets", emblem: "alarm-clock", text: "7:00" },
    ],
    broken: { caption: "All servers keep", emblem: "sleeping-face", text: "11:00" },
    fixed: { caption: "All servers keep", emblem: "sun", text: "7:00" },
  },
  {
    client: "c3",
    first: "write",
    second: "read",
    says: "Why am I still a frog?",
    thanks: "Much better. Meow!",
    story: [
      { caption: "She uploads", emblem: "cat-face", text: "New photo" },
      { caption: "She reloads", emblem: "hourglass-not-done", text: "Loading" },
    ],
    broken: { caption: "She sees", emblem: "frog", text: "Old photo" },
    fixed: { caption: "She sees", emblem: "cat-face", text: "New photo" },
  },
  {
    client: "c1",
    author: "c2",
    first: "write",
    second: "read",
    says: "I’m at the wrong gate!",
    thanks: "Fine. I’ll start running.",
    story: [
      { caption: "c2 posts", emblem: "airplane-departure", text: "Gate 9" },
      { caption: "c1 checks", emblem: "hourglass-not-done", text: "Loading" },
    ],
    broken: { caption: "She sees", emblem: "luggage", text: "Gate 2" },
  },
  {
    client: "c2",
    first: "read",
    second: "write",
    says: "Dad, I meant the pizza!",
    thanks: "Pizza for everyone!",
    story: [
      { caption: "He sees", emblem: "pizza", text: "Mom:\nPizza?" },
      { caption: "He replies", emblem: "speech-balloon", text: "Yes!" },
    ],
    broken: { caption: "Dad sees", emblem: "pouting-face", text: "Am I old?\nYes!" },
    fixed: { caption: "Dad sees", emblem: "pizza", text: "Pizza?\nYes!" },
  },
];

export const MAX_MISTAKES = 2;

export const isRight = (answer: Answer, { author, first, second }: Complaint): boolean =>
  "first" in answer ? !author && answer.first === first && answer.second === second : !!author;

/** Says why the right answer is right. */
export const reasonFor = (answer: Answer): string =>
  "first" in answer
    ? `${answer.name}: a ${answer.second} waits for past ${answer.first}s.`
    : "Her token knows nothing about someone else’s write.";

/** Says why an answer doesn't fit a complaint. */
export function objectionTo(answer: Answer, { client, author, first, second }: Complaint): string {
  if (!("first" in answer)) return `${client} made both requests, so a token can link them.`;
  if (author) return "That links two requests from one client. Who made these?";
  const past = { read: "saw", write: "wrote" };
  return answer.second === second
    ? `That checks what ${client} ${past[answer.first]}, not what ${client} ${past[first]}.`
    : `That makes a ${answer.second} wait, but ${client}’s second request is a ${second}.`;
}
