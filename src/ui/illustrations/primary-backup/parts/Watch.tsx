import type { Watch } from "../../../../lessons/primary-backup/illustrations.ts";
import {
  At,
  Bubble,
  color,
  Emblem,
  Explained,
  Mark,
  Text,
  useEnvironment,
  type Point,
} from "../../kit/index.ts";

interface PingsProps {
  readonly watch: Watch;
  /** The operator's size. The origin is the operator's. */
  readonly size: number;
  readonly hasGuess: boolean;
}

/** Draws the operator's latest pings under its desk, and what it concludes when they go unanswered. */
export function Pings({ watch: { pings, isSuspicious }, size, hasGuess }: PingsProps) {
  const { isForChild } = useEnvironment();
  const pitch = 0.24 * size + 2;
  return (
    <>
      <At x={-0.5 * size} y={0.22 * size + 37}>
        <Text x={-0.7 * pitch} text="Pings" anchor="end" size={size > 90 ? 15 : 13} />
        {pings.map((isAnswered, i) => (
          <Explained
            key={i}
            as={!isAnswered && "Missed ping: the operator got no reply"}
            forChild={!isAnswered && "Question mark: a call with no answer"}
          >
            <Mark kind={isAnswered ? "check" : "unknown"} x={i * pitch} size={pitch - 2} />
          </Explained>
        ))}
      </At>
      {isSuspicious && hasGuess && (
        <Bubble
          x={-0.88 * size}
          y={-0.15 * size}
          side="left"
          text={isForChild ? "Asleep?" : "n1 must\nbe dead."}
          hue="warning"
          size={size > 90 ? 16 : 13}
        />
      )}
    </>
  );
}

interface CordProps {
  /** The cord runs left from the operator's desk, and then up to the server. */
  readonly from: Point;
  readonly to: Point;
  readonly isOff: boolean;
  readonly isWide: boolean;
}

/** Draws the power line that the operator controls, which isn't part of the network. */
export function Cord({ from, to, isOff, isWide }: CordProps) {
  const end = to[1] + (isOff ? 28 : 12);
  return (
    <>
      <path
        d={`M${from.join(" ")} H${to[0] + 14} q-14 0 -14 -14 V${end}`}
        strokeWidth={5}
        style={{ fill: "none", stroke: color(isOff ? "gray" : "orange") }}
      />
      <Explained as="Power line: the operator can cut it without using the network">
        <Emblem name="electric-plug" x={to[0]} y={end} size={isWide ? 38 : 26} />
      </Explained>
    </>
  );
}
