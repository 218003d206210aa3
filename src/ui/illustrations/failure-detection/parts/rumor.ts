/** Works out how news spreads through the club, round by round. Nodes are numbered from 0. */

export interface Hop {
  readonly from: number;
  readonly to: number;
  /** Whether the message tells its receiver something new. */
  readonly isNews: boolean;
  readonly isLost: boolean;
  readonly isAck: boolean;
}

export interface Round {
  readonly hops: readonly Hop[];
  /** The nodes that have the news at the end of the round, other than the one that it's about. */
  readonly informed: readonly number[];
}

/** How many peers a gossiping node tells per round, and the fraction of its messages that get lost. */
export const FANOUT = 3;
const LOSS = 0.1;
const MAX_ROUNDS = 30;

/** Plays SWIM until every live node knows. `random` returns a number from 0 up to 1. */
export function roundsOf(size: number, crashed: number, random: () => number): Round[] {
  const everyone = Array.from({ length: size }, (_, i) => i);
  const live = everyone.filter((node) => node !== crashed);
  const rounds: Round[] = [{ hops: [], informed: [] }];
  while (rounds.at(-1)!.informed.length < live.length && rounds.length <= MAX_ROUNDS) {
    const before = rounds.at(-1)!.informed;
    const hops = live.map((from): Hop => {
      const peers = (before.includes(from) ? live : everyone).filter((node) => node !== from);
      const to = peers[Math.floor(random() * peers.length)]!;
      // If only the pinged node knows, the news travels back on its ack.
      return before.includes(to) && !before.includes(from)
        ? { from: to, to: from, isNews: true, isLost: false, isAck: true }
        : {
            from,
            to,
            isNews: before.includes(from) && !before.includes(to),
            isLost: to === crashed,
            isAck: false,
          };
    });
    const learners = hops.flatMap(({ from, to, isNews, isLost }) =>
      isLost ? [from] : isNews ? [to] : [],
    );
    rounds.push({ hops, informed: [...new Set([...before, ...learners])] });
  }
  return rounds;
}

/** Plays gossip until every node has heard one of the source's heartbeats. */
export function gossipOf(size: number, source: number, random: () => number): Round[] {
  const everyone = Array.from({ length: size }, (_, i) => i);
  const rounds: Round[] = [{ hops: [], informed: [] }];
  while (rounds.at(-1)!.informed.length < size - 1 && rounds.length <= MAX_ROUNDS) {
    const senders = [source, ...rounds.at(-1)!.informed];
    const informed = new Set(senders);
    const hops = senders.flatMap((from) => {
      const peers = everyone.filter((node) => node !== from);
      return Array.from({ length: FANOUT }, (): Hop => {
        const to = peers.splice(Math.floor(random() * peers.length), 1)[0]!;
        const isLost = random() < LOSS;
        const isNews = !isLost && !informed.has(to);
        if (isNews) informed.add(to);
        return { from, to, isNews, isLost, isAck: false };
      });
    });
    rounds.push({ hops, informed: [...informed].slice(1) });
  }
  return rounds;
}

/** Returns a Park–Miller generator, so that every learner sees the same rounds. */
export function randomFrom(seed: number): () => number {
  let state = seed;
  return () => (state = (state * 48_271) % 2_147_483_647) / 2_147_483_647;
}
