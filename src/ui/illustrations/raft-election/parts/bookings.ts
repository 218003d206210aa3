/** Reduces a booking's traffic to one round trip, which a learner can follow. */
import type { Hall } from "../../../../lessons/raft-election/pictures.ts";
import type { Traveler } from "../../kit/index.ts";
import type { IsCut } from "./partition.ts";

/** Labels a booking's acknowledgments `stored`, and leaves out resent copies unless the replies are being lost. */
export function withOneRoundTrip(
  messages: readonly Traveler[],
  { acknowledgments, servers }: Hall,
  isCut: IsCut,
): Traveler[] {
  const termLedBy = (id: string) =>
    servers.find((one) => one.id === id && one.role === "leader")?.term;
  const labeled = messages.map((one) =>
    acknowledgments.includes(one.id) ? { ...one, label: "stored" } : one,
  );
  return labeled.filter(({ from, to, label, fate }, i) => {
    if (fate !== "flying" || !/^(copy|stored)/.test(label) || isCut(to, from)) return true;
    // Two leaders of one term ignore each other's copies.
    if (termLedBy(from) !== undefined && termLedBy(from) === termLedBy(to)) return false;
    return !labeled
      .slice(0, i)
      .some(
        (one) => one.from === from && one.to === to && one.label === label && one.fate !== "lost",
      );
  });
}

/** Leaves out the messages that would distract from the booking that a split hall follows. */
export function aboutBooking(
  messages: readonly Traveler[],
  { first, followed, booked }: Hall,
  isCut: IsCut,
): readonly Traveler[] {
  if (!first || followed === undefined) return messages;
  if (booked === followed) return [];
  return messages.filter(
    ({ from, to, fate }) => !isCut("c1", from) && (fate === "flying" || isCut(from, to)),
  );
}
