import {
  along,
  Arrow,
  Chip,
  color,
  Link,
  useEnvironment,
  type Point,
  type Traveler,
} from "../../kit/index.ts";
import { colorKeyOf, hueOfGate } from "./gate-color.ts";

interface CallProps {
  readonly client: string;
  readonly message: Traveler;
  /** The wire rises from the client at `from`, runs level at the height `elbow`, and rises to the server at `to`. */
  readonly from: Point;
  readonly to: Point;
  readonly elbow: number;
  readonly hasLabel: boolean;
  readonly isAtGate: boolean;
  readonly isRetry: boolean;
  /** The gate in the latest answer to a read, if that answer was stale. */
  readonly staleGate: string | null;
}

/** Draws a client's latest message on one wire that points at its recipient. A gate number keeps its color, unless it was a stale answer. */
export function Call({
  client,
  message,
  from,
  to,
  elbow,
  hasLabel,
  isAtGate,
  isRetry,
  staleGate,
}: CallProps) {
  const { actionOn, isCutEitherWay } = useEnvironment();
  const { label, fate } = message;
  const isRequest = message.from === client;
  const server = isRequest ? message.to : message.from;
  const value = /^\d+$/.test(label) ? label : undefined;
  const isStale = !isRequest && fate === "arrived" && label === staleGate;
  const hue = isStale ? "bad" : value === undefined ? "blue" : hueOfGate(value);
  const [tail, tip] = isRequest ? [from, to] : [to, from];
  // A message can use the whole length of a straight wire that has no gates beside it.
  const start: Point = !isAtGate && from[0] === to[0] ? from : [from[0], elbow];
  const end: Point = from[0] === to[0] ? to : [to[0], elbow];
  const [x, y] = along(start, end, 0.5);
  const isCut = isCutEitherWay(client, server);
  const hasIcon = Boolean(actionOn({ type: "link", from: client, to: server })?.handle);
  return (
    <>
      <g opacity={isCut ? 0.25 : 1}>
        <path
          d={`M${tail.join(" ")} V${elbow} H${tip[0]}`}
          strokeWidth={3}
          style={{ fill: "none", stroke: color(hue) }}
        />
        <Arrow from={[tip[0], elbow]} to={tip} hue={hue} width={3} />
      </g>
      <Link
        a={client}
        b={server}
        from={start}
        to={end}
        messages={fate === "flying" ? [{ ...message, value: value && colorKeyOf(value) }] : []}
        hasLabel={hasLabel}
        isBare
      />
      {/* Without its label, a refusal would look like the answer that the client is waiting for. */}
      {fate === "arrived" && hasLabel && !isCut && (!hasIcon || !isRequest) && (
        <Chip
          x={hasIcon ? x + 24 : x}
          y={y}
          anchor={hasIcon ? "start" : "middle"}
          text={isRetry && isRequest ? `${label} again` : label}
          hue={hue}
          size={hasIcon ? 13 : 15}
        />
      )}
    </>
  );
}
