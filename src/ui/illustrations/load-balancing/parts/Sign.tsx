import type { Counter, Store } from "../../../../protocols/load-balancing/pictures.ts";
import { At, Chip, EDGE, Emblem, Explained, FAINT, Mark, SURFACE, Text } from "../../kit/index.ts";

/** Draws what the balancer knows about a server: its open requests, and its failed health checks. */
export function Sign({
  counter: { fails, isOut },
  count,
  facts,
  size,
  isDown,
  isRoomy,
}: {
  readonly counter: Counter;
  readonly count: string | null;
  readonly facts: Store;
  readonly size: number;
  readonly isDown: boolean;
  /** Whether the tally of failed checks can take the place of the rope. */
  readonly isRoomy: boolean;
}) {
  // Two failures take a server out, so a higher tally would only distract.
  const failed = fails > 0 && fails < 3 && (
    <Chip
      x={isRoomy ? 26 : 22}
      y={isRoomy ? 0 : 0.8 * size}
      anchor="start"
      text={`${fails} ${size > 30 ? `check${fails > 1 ? "s" : ""} ` : ""}missed`}
      hue="warning"
      look={isRoomy ? "solid" : "soft"}
      size={isRoomy ? 16 : 13}
    />
  );
  if (isOut)
    return (
      <>
        <Explained as="Out of rotation: gets no new requests">
          <Chip text="out" hue="gray" look="solid" size={14} />
        </Explained>
        {facts.hasChecks && failed}
      </>
    );
  if (count)
    return (
      <Explained as={count !== "?" && "Open requests: sent to this server and not answered yet"}>
        <circle
          r={size / 2}
          strokeWidth={2}
          style={{ fill: SURFACE, stroke: count === "?" ? FAINT : EDGE }}
        />
        <Text text={count} size={Math.max(13, 0.55 * size)} />
      </Explained>
    );
  if (!facts.hasChecks) return null;
  if (isDown && fails === 0)
    return (
      <Explained as="Faded heart: the balancer doesn’t know that this server crashed">
        <At opacity={0.35}>
          <Emblem name="green-heart" size={0.85 * size} />
        </At>
        <Mark kind="alert" x={0.25 * size} y={0.2 * size} size={0.55 * size} />
      </Explained>
    );
  return (
    <>
      <Explained as={fails === 0 && "Healthy: as far as the balancer knows"}>
        <Emblem name={fails > 0 ? "broken-heart" : "green-heart"} size={0.85 * size} />
      </Explained>
      {failed}
    </>
  );
}
