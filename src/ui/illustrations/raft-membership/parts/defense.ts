/** The model behind the puzzle about a disruptive server: a rule for vote requests, and two trials of it. */
export const ACTIONS = ["Vote no", "Ignore it"] as const;
export const CONDITIONS = ["if its term is higher", "if I hear a leader"] as const;
export const TRIALS = ["n3 calls a vote", "n1 crashes"] as const;

export type Trial = (typeof TRIALS)[number];

/** What a voter does with a vote request, and when. The rule applies once it has both parts. */
export interface Rule {
  readonly action?: (typeof ACTIONS)[number];
  readonly condition?: (typeof CONDITIONS)[number];
}

export interface Outcome {
  readonly candidate: string;
  readonly leader: string | null;
  /** The term of the voters, other than the candidate. */
  readonly term: number;
  readonly news: string;
}

/** Plays one election for term 2: the removed server's while n1 leads, or n2's after n1 crashes. */
export function outcomeOf({ action, condition }: Rule, trial: Trial): Outcome {
  const hasLeader = trial === "n3 calls a vote";
  const applies = condition === "if I hear a leader" ? hasLeader : condition !== undefined;
  const response = applies ? action : undefined;
  const term = response === "Ignore it" ? 1 : 2;
  if (hasLeader)
    return term === 1
      ? { candidate: "n3", leader: "n1", term, news: "No one adopts term 2, so n1 keeps leading." }
      : {
          candidate: "n3",
          leader: null,
          term,
          news:
            response === "Vote no"
              ? "n1 votes no, but it still adopts term 2 and steps down."
              : "n3 gets no votes, but n1 adopts term 2 and steps down.",
        };
  return response === undefined
    ? { candidate: "n2", leader: "n2", term, news: "n4 votes for n2, which takes over." }
    : {
        candidate: "n2",
        leader: null,
        term,
        news: "Your rule blocks n2 too. Every election has a higher term!",
      };
}
