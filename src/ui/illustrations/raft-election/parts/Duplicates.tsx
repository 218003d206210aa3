/** Why a follower acknowledged a booking that it didn't store. */
import type { Hall } from "../../../../lessons/raft-election/pictures.ts";
import { Bubble } from "../../kit/index.ts";
import type { Layout } from "./layout.ts";

interface DuplicatesProps {
  readonly facts: Hall;
  readonly layout: Layout;
}

/** Draws the reply of each follower that has another city with the confirmed booking's index and term. */
export function Duplicates({ facts: { servers, booked }, layout }: DuplicatesProps) {
  const entry = servers.flatMap(({ log }) => log).find(({ city }) => city === booked);
  if (!entry) return null;
  const { xOf, top, isWide } = layout;
  return servers
    .filter(
      ({ role, log }) =>
        role === "follower" &&
        log.some(
          ({ index, term, city }) =>
            index === entry.index && term === entry.term && city !== booked,
        ),
    )
    .map(({ id }) => (
      <Bubble
        key={id}
        x={xOf(id)}
        y={top - 2}
        text={isWide ? `OK, I already\nhave #${entry.index}!` : `Got #${entry.index}!`}
        hue="bad"
        size={isWide ? 16 : 13}
      />
    ));
}
