/** Works out how the news of a crash travels on SWIM's pings and acks. Nodes are numbered from 0. */

export interface Round {
  readonly pings: readonly {
    readonly from: number;
    readonly to: number;
    readonly isNews: boolean;
  }[];
  /** The nodes that know about the crash at the end of the round. */
  readonly informed: readonly number[];
}

const MAX_ROUNDS = 30;

/** Plays rounds until every live node knows. `random` returns a number from 0 up to 1. */
export function roundsOf(size: number, crashed: number, random: () => number): Round[] {
  const everyone = Array.from({ length: size }, (_, i) => i);
  const live = everyone.filter((node) => node !== crashed);
  const rounds: Round[] = [{ pings: [], informed: [] }];
  while (rounds.at(-1)!.informed.length < live.length && rounds.length <= MAX_ROUNDS) {
    const before = rounds.at(-1)!.informed;
    const pings = live.map((from) => {
      const peers = (before.includes(from) ? live : everyone).filter((node) => node !== from);
      const to = peers[Math.floor(random() * peers.length)]!;
      return { from, to, isNews: before.includes(from) !== before.includes(to) };
    });
    const learners = pings.flatMap(({ from, to, isNews }) =>
      to === crashed ? [from] : isNews ? [from, to] : [],
    );
    rounds.push({ pings, informed: [...new Set([...before, ...learners])] });
  }
  return rounds;
}

/** Returns a Park–Miller generator, so that every learner sees the same rounds. */
export function randomFrom(seed: number): () => number {
  let state = seed;
  return () => (state = (state * 48_271) % 2_147_483_647) / 2_147_483_647;
}
