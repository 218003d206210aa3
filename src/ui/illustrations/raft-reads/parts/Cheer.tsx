import type { Airport } from "../../../../lessons/raft-reads/illustrations.ts";
import { Bubble, useEnvironment } from "../../kit/index.ts";

/** Draws what the fans shout once a traveler has arrived, or has failed to. The origin is the edge of the crowd. */
export function Cheer({ facts: { clients, show } }: { facts: Airport }) {
  const { isForChild } = useEnvironment();
  const missing = clients.find(({ state, flewTo }) => state === "misled" && flewTo !== show);
  const [first, second] = clients.filter(({ flewTo }) => flewTo === show);
  if (show === null) return null;
  if (missing) return <Bubble side="right" text={`Where’s\n${missing.id}?!`} hue="bad" size={17} />;
  if (!first) return null;
  const together = isForChild ? "Go, team!" : "They’re\nboth here!";
  return <Bubble side="right" text={second ? together : `We love\nyou, ${first.id}!`} size={16} />;
}
