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

export interface Screen {
  readonly caption: string;
  readonly emblem: string;
  readonly text: string;
}

export interface Complaint extends Pair {
  readonly client: string;
  readonly says: string;
  readonly thanks: string;
  readonly story: readonly [Screen, Screen];
  /** How the story ends without the right guarantee, and with it. */
  readonly broken: Screen;
  readonly fixed: Screen;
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
      { caption: "She resets", emblem: "alarm-clock", text: "7:00" },
    ],
    broken: { caption: "It rings at", emblem: "sleeping-face", text: "11:00" },
    fixed: { caption: "It rings at", emblem: "sun", text: "7:00" },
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

export const prevents = (guarantee: Pair, complaint: Pair): boolean =>
  guarantee.first === complaint.first && guarantee.second === complaint.second;

/** Says why a guarantee doesn't cover a complaint. */
export function objectionTo(guarantee: Pair, { client, first, second }: Complaint): string {
  const past = { read: "saw", write: "wrote" };
  return guarantee.second === second
    ? `That checks what ${client} ${past[guarantee.first]}, not what ${client} ${past[first]}.`
    : `That makes a ${guarantee.second} wait, but ${client}’s second request is a ${second}.`;
}
