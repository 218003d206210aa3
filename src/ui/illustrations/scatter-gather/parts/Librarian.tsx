import type { Library } from "../../../../protocols/scatter-gather/library.ts";
import {
  EDGE,
  Emblem,
  Explained,
  LabNode,
  Mark,
  Person,
  SCENERY,
  Text,
  Timer,
  useEnvironment,
} from "../../kit/index.ts";
import { LATE, wasHedgedNeedlessly } from "./props.tsx";

/** Draws the root behind its desk, whose front edge is at the origin. */
export function Librarian({
  facts,
  time,
  size,
  mindsWaste,
  hasFailed = false,
}: {
  readonly facts: Library;
  readonly time: number;
  readonly size: number;
  /** Whether the picture shows the wasted hedges, so that the root can regret them. */
  readonly mindsWaste: boolean;
  /** Whether the search lost the final challenge. */
  readonly hasFailed?: boolean;
}) {
  const { began, ended, deadline, waits } = facts;
  const { you, nodeOf, isChallenge } = useEnvironment();
  const status = nodeOf("root")?.status ?? "up";
  const elapsed = (ended ?? time) - (began ?? time);
  const isWorried =
    hasFailed ||
    (ended === null && elapsed > 250_000) ||
    (elapsed > LATE && !isChallenge) ||
    waits.some((wait) => wait.isCountedTwice || (mindsWaste && wasHedgedNeedlessly(wait, facts)));
  const isContent =
    elapsed < LATE && (ended === null || waits.every((wait) => wait.answered !== null));
  const timer =
    size > 70
      ? { x: -0.6 * size, y: -size - 14, size: 38 }
      : size > 55
        ? { y: -size - 46, size: 26 }
        : { x: 0.62 * size, y: -size - 8, size: 24 };
  return (
    <LabNode id="root" x={-0.65 * size} y={-size - 30} width={1.3 * size} height={size + 34}>
      <Person
        id="root"
        look={5}
        y={-26 - size / 2}
        size={size}
        mood={status !== "up" ? "asleep" : isWorried ? "worried" : isContent ? "happy" : "neutral"}
      />
      <rect
        x={-0.62 * size}
        y={-28}
        width={1.24 * size}
        height={28}
        rx={4}
        strokeWidth={2}
        style={{ fill: SCENERY.wood, stroke: EDGE }}
      />
      <Text y={-14} text={you === "root" ? "You" : "root"} size={size > 70 ? 16 : 13} />
      {deadline !== null && elapsed > 0.65 * deadline && (
        <Explained
          as="Deadline: when the root stops waiting"
          forChild="Timer: how much longer the librarian will wait"
        >
          {elapsed < deadline ? (
            <Timer {...timer} left={1 - elapsed / deadline} />
          ) : (
            <Emblem {...timer} name="alarm-clock" />
          )}
        </Explained>
      )}
      {status === "crashed" && <Mark kind="cross" x={0.4 * size} y={-size} />}
    </LabNode>
  );
}
