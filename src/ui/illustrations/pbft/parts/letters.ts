/** Chooses the letters that the town square shows. */
import type { Banks } from "../../../../protocols/pbft/banks.ts";
import { hueOf, type Hue, type PictureProps, type Traveler } from "../../kit/index.ts";

/** Until a letter has come this far, the wave that caused it stays in the picture. */
const UNDER_WAY = 0.15;

export const kindOf = ({ label }: Traveler): string =>
  /^[a-z]/.test(label) ? label.split(" ")[0]! : "other";

export const hueOfLetter = ({ value }: Traveler): Hue =>
  value === undefined ? "gray" : hueOf(value);

/** Returns the letters that can change something that the picture shows. */
function relevant({
  facts: { banks, detail },
  messages,
}: PictureProps<Banks>): readonly Traveler[] {
  // A backup that trusts the primary still sends its votes, but nothing depends on them.
  const isTrusting = banks.every(({ prepares }) => prepares.needs === 0);
  const ignored = isTrusting
    ? ["prepare", "commit", "ok"]
    : detail === "logs"
      ? ["pre-prepare", "prepare", "commit"]
      : [];
  if (banks.every(({ commits }) => commits.needs === 0)) ignored.push("commit");
  const isCatchingUp = ({ from }: Traveler): boolean =>
    detail === "logs" && banks.some(({ id, gold }) => id === from && gold === null);
  return messages.filter((one) =>
    kindOf(one) === "missed" ? isCatchingUp(one) : !ignored.includes(kindOf(one)),
  );
}

/** Returns whether the picture is about this letter. A close-up of two banks ends when the second client joins in. */
const isInFocus = (one: Traveler, { between, phase, clients }: Banks): boolean =>
  between
    ? clients.length < 2 && between.includes(one.from) && between.includes(one.to)
    : phase === undefined || kindOf(one) === phase;

/** Keeps one letter for each direction, preferably about #1. */
function onePerDirection(letters: readonly Traveler[]): readonly Traveler[] {
  const sorted = letters.toSorted(
    (a, b) => Number(/#1\b/.test(a.label)) - Number(/#1\b/.test(b.label)),
  );
  return [...new Map(sorted.map((one) => [`${one.from} ${one.to}`, one])).values()];
}

/** Returns the letters in flight that the picture isn't about, but that explain the seals and the timers. */
export function inBackground(picture: PictureProps<Banks>): readonly Traveler[] {
  const { facts } = picture;
  // A close-up needs only the proposals that start it.
  const isCloseUp = facts.between !== undefined && facts.clients.length < 2;
  // The clients' requests would crowd the envelopes that the learner can click.
  const isInTheWay = ({ from }: Traveler): boolean =>
    !!facts.isForging && facts.clients.includes(from);
  const isCause = (one: Traveler): boolean =>
    isCloseUp ? kindOf(one) === "pre-prepare" : kindOf(one) !== "ok" && !isInTheWay(one);
  return onePerDirection(
    relevant(picture).filter(
      (one) => one.fate === "flying" && isCause(one) && !isInFocus(one, facts),
    ),
  );
}

/** Returns the letters in flight, or else the last wave to have ended. */
export function featured(picture: PictureProps<Banks>): readonly Traveler[] {
  const { facts } = picture;
  const all = relevant(picture).filter((one) => isInFocus(one, facts));
  const past = all.filter(({ fate }) => fate !== "flying");
  const flying = all.filter(
    ({ fate, progress }) => fate === "flying" && (progress > UNDER_WAY || past.length === 0),
  );
  const isReply = ({ to }: Traveler): boolean => facts.clients.includes(to);
  const isLike = (one: Traveler, other: Traveler): boolean =>
    kindOf(one) === kindOf(other) && (!isReply(one) || one.to === other.to);
  const wave = flying.length > 0 ? flying : past.filter((one) => isLike(one, past.at(-1)!));
  // A straggler would mislead: a close-up's lone lost letter explains nothing, and one reply never convinces a client.
  const isStray = (one: Traveler): boolean =>
    facts.between ? one.fate === "lost" : one.fate === "arrived" && kindOf(one) === "ok";
  if (!facts.isLab && new Set(wave.map(({ from }) => from)).size === 1 && wave.every(isStray))
    return [];
  // Lost letters stay with their wave, and so do the answers that a client is comparing.
  const ended = all.filter(
    (one) =>
      (one.fate === "lost" || (isReply(one) && kindOf(one) === "other")) &&
      wave.some((other) => isLike(one, other)),
  );
  return onePerDirection([...ended, ...wave]);
}
