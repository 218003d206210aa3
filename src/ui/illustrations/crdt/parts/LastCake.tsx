import type { Replica } from "../../../../protocols/crdt/party.ts";
import { Emblem, Person } from "../../kit/index.ts";

/** These are the guests that `Buyers` draws after the merge. */
const LOOKS = [3, 6];

interface LastCakeProps {
  readonly replicas: readonly Replica[];
  readonly size: number;
  readonly hasGuests: boolean;
}

/** Draws the only cake between the guests who bought it, before either replica knows of the other sale. The origin is the row's center. */
export function LastCake({ replicas, size, hasGuests }: LastCakeProps) {
  return (
    <>
      {replicas.map(
        ({ id, copy }, i) =>
          hasGuests &&
          copy.items.some(({ text, by }) => text === "sold" && by === id) && (
            <Person
              key={id}
              look={LOOKS[i]!}
              x={(i - 0.5) * 1.44 * size}
              y={0.1 * size}
              size={0.8 * size}
              mood="happy"
            />
          ),
      )}
      <Emblem name="birthday-cake" y={0.2 * size} size={0.66 * size} />
    </>
  );
}
