import { along, Crown, Link, useEnvironment, type Point, type Traveler } from "../../kit/index.ts";
import { Photo } from "./Photo.tsx";

/** Returns the photo that a message carries, if it has exactly one. */
export const photoIn = ({ label }: Traveler) =>
  /^(?:upload |Update: )(\w+)$/.exec(label)?.[1] ??
  /^(?!Ping|Pong)[A-Z][a-z]+\d*$/.exec(label)?.[0];

const SHORTER: readonly (readonly [RegExp, string])[] = [
  [/^done$/, "Saved"],
  [/^get back cover$/, "back?"],
  [/^has \d+.*/, "got it"],
  [/^Seal, epoch \d+/, "seal"],
  [/^refused.*/, "no!"],
  [/.*: (\w+) is primary/, "$1 leads"],
  [/.*full log|^Update, .*/, "log"],
  [/^not the leader$/, "not me"],
];
/** A report to the operator names its sender, because it can pass another server's album on the way. */
const shorten = (message: Traveler, isRoomy: boolean): Traveler => ({
  ...message,
  value: message.label.endsWith("full log") ? undefined : message.value,
  label: SHORTER.reduce(
    (label, [long, short]) => label.replace(long, short),
    message.label
      .replace(/^sealed, has (\d+).*/, `${message.from}${isRoomy ? " has" : ":"} $1`)
      .replace(/^get cover$/, isRoomy ? "cover?" : "get"),
  ),
});

interface WireProps {
  readonly a: string;
  readonly b: string;
  readonly from: Point;
  readonly to: Point;
  readonly bend?: number;
  readonly messages: readonly Traveler[];
  readonly size: number;
  readonly hasLabel?: boolean;
  /** Draws the message that promotes its recipient as a crown. */
  readonly hasCrown?: boolean;
}

/** Draws a link on which photos travel as themselves. It leaves out lost messages. */
export function Wire({ messages, size, hasLabel = true, hasCrown = false, ...link }: WireProps) {
  const { isForChild } = useEnvironment();
  const { a, b, from, to, bend } = link;
  const own = messages.filter((one) => [a, b].includes(one.from) && [a, b].includes(one.to));
  const flying = own.filter(({ fate }) => fate === "flying");
  const pictured = flying.filter(
    (one) => photoIn(one) ?? (hasCrown && one.label.endsWith(`: ${one.to} is primary`)),
  );
  const words =
    pictured.length > 0
      ? []
      : flying.length > 0
        ? flying
        : own.filter(({ fate }) => fate === "arrived");
  const last = words.at(-1);
  return (
    <>
      <Link
        {...link}
        messages={words.map((one) => shorten(one, size > 40))}
        hasLabel={hasLabel && !isForChild && last !== undefined && !photoIn(last)}
      />
      {pictured.map((one) => {
        const [x, y] = along(
          from,
          to,
          0.1 + 0.8 * (one.from === a ? one.progress : 1 - one.progress),
          bend,
        );
        const photo = photoIn(one);
        return photo ? (
          <Photo key={one.id} x={x} y={y} photo={photo} size={size} />
        ) : (
          <Crown key={one.id} x={x} y={y} size={0.9 * size} />
        );
      })}
    </>
  );
}
