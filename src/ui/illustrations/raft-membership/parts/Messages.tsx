/** Messages fly in arcs above the row of servers. */
import type { ReactNode } from "react";
import type { Assembly } from "../../../../lessons/raft-membership/illustrations.ts";
import {
  along,
  Arrow,
  At,
  Chip,
  Envelope,
  useEnvironment,
  type PictureProps,
  type Point,
} from "../../kit/index.ts";
import { hueOfMessage, isReply, messageAt, wordFor } from "../../raft-replication/parts/traffic.ts";
import { Errand } from "./Errand.tsx";
import { isNoise } from "./noise.ts";

/** Draws an arc for each follower's most important message. Heartbeats and repeated copies are left out. */
export function Messages({
  facts,
  width,
  messages,
  deciding,
  hasLabels,
  top,
  fallback,
}: PictureProps<Assembly> & { hasLabels: boolean; top: number; fallback: ReactNode }) {
  const { isForChild, isCut, isLab } = useEnvironment();
  const isWide = width > 500;
  const ids = facts.members.map(({ id }) => id);
  const isJoint = facts.councils.some(({ age }) => age !== null);
  const pointOf = (id: string): Point => [((ids.indexOf(id) + 0.5) * width) / ids.length, top - 3];
  const lastOf = (id: string) => facts.members.find((member) => member.id === id)?.log.at(-1);
  const isCaughtUp = (from: string, to: string) =>
    lastOf(from)?.index === lastOf(to)?.index && lastOf(from)?.term === lastOf(to)?.term;
  const wordsOf = (label: string): string => {
    if (isJoint && label.includes("new list")) return label.replace("new list", "both lists");
    if (isLab) return label;
    // Only the scene that shows the newest entries explains no-ops.
    if (label === "copy no-op" && facts.logFrom === 1) return "copy 1 entry";
    return label === "would not vote" ? "no, I keep my term" : label;
  };
  const known = messages
    .filter((one) => isLab || !isNoise(one, messages, facts))
    .filter(
      ({ from, to, label }) =>
        label !== "heartbeat" &&
        !(label.startsWith("copy") && isCaughtUp(from, to)) &&
        !isCut(from, to) &&
        (deciding === null || from === deciding || to === deciding),
    );
  const shown = ids
    .flatMap((id) => messageAt(id, ids, known) ?? [])
    .map((message) => {
      const [from, to] = [pointOf(message.from), pointOf(message.to)];
      const span = Math.abs(ids.indexOf(message.from) - ids.indexOf(message.to));
      const bend =
        Math.sign(to[0] - from[0]) *
        (isWide ? Math.min(52, 28 * span) : Math.min(26, 12 + 7 * span));
      return { message, from, to, bend };
    });
  if (shown.length === 0) {
    const isClient = (id: string) => facts.clients.some((client) => client.id === id);
    const errand = known.find(
      ({ fate, from, to }) =>
        fate === "flying" && [from, to].some(isClient) && [from, to].some((id) => ids.includes(id)),
    );
    if (!errand || isLab || !hasLabels) return fallback;
    const isRequest = isClient(errand.from);
    const [x, y] = pointOf(isRequest ? errand.to : errand.from);
    return (
      <At key={errand.id} x={x} y={y}>
        <Errand message={errand} isRequest={isRequest} isWide={isWide} />
      </At>
    );
  }
  // Only the highest arc gets a label, because the others usually carry the same thing.
  const named = hasLabels
    ? shown.toSorted((a, b) => Math.abs(b.bend) - Math.abs(a.bend))[0]?.message
    : undefined;
  return (
    <>
      {shown.map(({ message, ...arc }) => (
        <Arrow key={message.id} {...arc} gap={4} hue={hueOfMessage(message)} width={2} />
      ))}
      {shown
        .toSorted((a, b) => Number(a.message === named) - Number(b.message === named))
        .map(({ message, from, to, bend }) => {
          // The arcs of a broadcast start together, so its messages need a head start to stay apart.
          const start = isReply(message) ? 0.15 : 0.3;
          const [x, y] = along(from, to, start + (0.85 - start) * message.progress, bend);
          return (
            <At key={message.id} x={x} y={y}>
              {message === named ? (
                <Chip
                  text={isWide && !isForChild ? wordsOf(message.label) : wordFor(message)}
                  hue={hueOfMessage(message)}
                  look="solid"
                  size={13}
                />
              ) : (
                <Envelope hue={hueOfMessage(message)} size={isWide ? 24 : 15} />
              )}
            </At>
          );
        })}
    </>
  );
}
