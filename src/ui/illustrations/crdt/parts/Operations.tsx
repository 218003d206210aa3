/** The latest operations between two replicas, oldest first, so that a lost message or a repeat stays visible. */
import type { Party } from "../../../../protocols/crdt/party.ts";
import {
  Arrow,
  At,
  Chip,
  Explained,
  Mark,
  useEnvironment,
  type Traveler,
} from "../../kit/index.ts";
import { hueOfReplica } from "./Contents.tsx";

const MAX_ROWS = 4;

/** Returns the messages worth listing. An acknowledgment matters only if it's lost. In the final challenge, a blocked update gives way to its next attempt. */
export const operationsIn = (
  messages: readonly Traveler[],
  isChallenge: boolean,
): readonly Traveler[] =>
  messages
    .filter(({ from, to }) => [from, to].every((id) => id === "n1" || id === "n2"))
    .filter(({ fate, label }) => fate === "lost" || (fate === "arrived" && label !== "ack"))
    .filter(
      ({ from, fate, label }, i, all) =>
        !isChallenge ||
        fate !== "lost" ||
        !all.slice(i + 1).some((one) => one.from === from && one.label === label),
    )
    .slice(-MAX_ROWS);

/** Returns each operation's text, and whether it repeats an earlier one from the same sender. */
export function labelsOf(
  operations: readonly Pick<Traveler, "id" | "from" | "label">[],
  sends: Party["sends"],
) {
  const texts = operations.map(({ id, label }) => {
    const stamp = sends.find((one) => one.id === id)?.stamp;
    return stamp ? `${label} (${stamp.counter}, ${stamp.by})` : label;
  });
  return operations.map(({ from }, i) => ({
    words: texts[i]!,
    isResent: operations.slice(0, i).some((one, j) => one.from === from && texts[j] === texts[i]),
  }));
}

interface OperationsProps {
  readonly operations: readonly Traveler[];
  readonly sends: Party["sends"];
  readonly width: number;
  readonly row: number;
}

/** Draws one arrow per message. The origin is the top center. */
export function Operations({ operations, sends, width, row }: OperationsProps) {
  const { isChallenge = false } = useEnvironment();
  const labels = labelsOf(operations, sends);
  return operations.map(({ id, from, fate, label }, i) => {
    const end = ((from === "n1" ? 1 : -1) * width) / 2;
    const isLost = fate === "lost";
    const hue = isLost ? "bad" : hueOfReplica(from);
    // In the final challenge, only the cut stops a message.
    const isBlocked = isLost && isChallenge;
    const sent = sends.find((one) => one.id === id);
    const { words, isResent } = labels[i]!;
    const prefix = isBlocked
      ? "Blocked"
      : isChallenge
        ? sent && `${(sent.time / 1e6).toFixed(1)} s`
        : isResent && "Resent";
    return (
      <At key={id} y={(i + 0.5) * row}>
        <Arrow from={[-end, 0]} to={[isLost ? 0.8 * end : end, 0]} hue={hue} isDashed={isLost} />
        {isLost && (
          <Explained as={isBlocked && "Blocked: the link was cut, so this update had to wait"}>
            <Mark kind="cross" x={(isBlocked ? 0.9 : 0.8) * end} size={18} />
          </Explained>
        )}
        <Chip
          text={prefix && width > 150 ? `${prefix}: ${words}` : isChallenge ? label : words}
          hue={hue}
          size={width > 150 && !isBlocked ? 15 : 13}
        />
      </At>
    );
  });
}
