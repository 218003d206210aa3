/** The rules of the game in which the learner fills numbered orders. */
export const ORDERS = [
  { id: "c2", number: 42, says: "One ticket, please!" },
  { id: "c1", number: 41, says: "One ticket, please!" },
  { id: "c3", number: 43, says: "This is my second try!" },
  { id: "c1", number: 44, says: "One more! Is that thunder?" },
  { id: "c2", number: 42, says: "Hello? One ticket!" },
];

/** The power fails just before this turn. */
export const BLACKOUT = 4;

export interface Game {
  readonly turn: number;
  /** The order that each sold seat belongs to. */
  readonly sold: readonly number[];
  readonly isOnDisk: boolean;
  /** The order whose ticket was resent last turn, or null after a sale. */
  readonly resent: number | null;
  readonly mistake: "twice" | "taken" | null;
}

export const START: Game = { turn: 0, sold: [41], isOnDisk: false, resent: null, mistake: null };

export const hasForgotten = ({ turn, isOnDisk }: Game): boolean => turn >= BLACKOUT && !isOnDisk;

/** Answers the current order with an earlier order's ticket, or with a new one if `resent` is null. */
export function answer(game: Game, resent: number | null): Game {
  const { number } = ORDERS[game.turn]!;
  if (resent === null && game.sold.includes(number)) return { ...game, mistake: "twice" };
  if (resent !== null && resent !== number) return { ...game, mistake: "taken" };
  return {
    ...game,
    turn: game.turn + 1,
    sold: resent === null ? [...game.sold, number] : game.sold,
    resent,
    mistake: null,
  };
}

/** Takes back the sale before the blackout, so that the learner can prepare for it. */
export const rewind = (game: Game): Game => ({
  ...game,
  turn: BLACKOUT - 1,
  sold: game.sold.slice(0, -1),
  mistake: null,
});
