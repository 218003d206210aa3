/** The network under the towers' floor. */
import {
  along,
  Arrow,
  At,
  Chip,
  color,
  Envelope,
  Link,
  Mark,
  useEnvironment,
  type Hue,
  type Point,
  type Traveler,
} from "../../kit/index.ts";
import { hueOfRank, rankIn } from "./members.ts";

interface CablesProps {
  readonly ids: readonly string[];
  readonly messages: readonly Traveler[];
  readonly xOf: (index: number) => number;
  readonly floor: number;
  readonly depth: number;
  readonly size: number;
  /** The number of towers on the left of a partition, or -1. No cable crosses it. */
  readonly split: number;
}

function styleOf({ label }: Traveler): { text: string; hue: Hue } {
  if (label === "OK") return { text: label, hue: "ink" };
  return { text: label.startsWith("election") ? "Election" : label, hue: hueOfRank(rankIn(label)) };
}

/** Draws a cable between every two towers, with its messages. A message gets a label if there's room for one. */
export function Cables({ ids, messages, xOf, floor, depth, size, split }: CablesProps) {
  const { measure, isForChild } = useEnvironment();
  const cableOf = (a: string, b: string) => {
    const [i, j] = [ids.indexOf(a), ids.indexOf(b)];
    const inset = Math.sign(j - i) * (ids.length - Math.abs(j - i)) * 0.055 * (xOf(1) - xOf(0));
    const from: Point = [xOf(i) + inset, floor];
    const to: Point = [xOf(j) - inset, floor];
    return {
      from,
      to,
      bend: (Math.sign(i - j) * depth * (Math.abs(j - i) + 0.2)) / (ids.length - 0.8),
    };
  };
  /** Returns the fraction of a cable's length at which it meets the partition, or null if it doesn't. */
  const wallOn = ({ from, to }: { from: Point; to: Point }): number | null => {
    const share = split < 0 ? 0 : (xOf(split - 0.5) - from[0]) / (to[0] - from[0]);
    return share > 0 && share < 1 ? share : null;
  };
  const flying = messages.filter(({ fate }) => fate === "flying");
  const news = flying.filter(({ label }) => label !== "alive");
  const ended = messages.filter(({ fate, label }) => fate !== "flying" && label !== "alive");
  /** Once nothing is in flight, the last sender's messages stay as arrows. */
  const last = ended.at(-1);
  const traces =
    news.length > 0
      ? []
      : ended.filter(({ from, label }) => from === last!.from && label === last!.label);
  const taken: { x: number; y: number; width: number }[] = [];
  const shown = [...news, ...traces].map((message) => {
    const cable = cableOf(message.from, message.to);
    const { text, hue } = styleOf(message);
    const end = wallOn(cable) ?? (message.fate === "lost" ? 0.85 : 1);
    const rest = message.fate === "lost" ? end : 0.5;
    const t = message.fate === "flying" ? end * (0.12 + 0.76 * message.progress) : rest;
    const [x, y] = along(cable.from, cable.to, t, cable.bend);
    const width = measure(text, size) + 14;
    const isFree = taken.every(
      (it) => Math.abs(it.y - y) > size + 10 || Math.abs(it.x - x) > (it.width + width) / 2,
    );
    const hasLabel =
      isFree &&
      message.fate !== "lost" &&
      (message.fate === "flying" || taken.length === 0) &&
      y > floor + 12;
    if (hasLabel) taken.push({ x, y, width });
    return {
      message,
      cable,
      text: isForChild && text === "Election" ? "Awake?" : text,
      hue,
      end,
      x,
      y,
      hasLabel,
    };
  });
  return (
    <>
      {ids.flatMap((a, i) =>
        ids
          .slice(i + 1, i < split ? split : undefined)
          .map((b) => <Link key={a + b} a={a} b={b} {...cableOf(a, b)} />),
      )}
      <g pointerEvents="none">
        {flying
          .filter(({ label }) => label === "alive")
          .map(({ id, from, to, progress }) => {
            const cable = cableOf(from, to);
            const [x, y] = along(cable.from, cable.to, progress * (wallOn(cable) ?? 1), cable.bend);
            return <circle key={id} cx={x} cy={y} r={5} style={{ fill: color("warning") }} />;
          })}
        {shown.map(({ message, cable, hue, end }) => (
          <Arrow
            key={message.id}
            {...cable}
            hue={hue}
            width={size / 5}
            progress={end}
            isDashed={message.fate === "lost"}
          />
        ))}
        {shown
          .toSorted((a, b) => Number(a.hasLabel) - Number(b.hasLabel))
          .map(({ message: { id, fate }, text, hue, x, y, hasLabel }) => (
            <At key={id} x={x} y={y}>
              {hasLabel && (
                <Chip
                  text={text}
                  hue={hue}
                  look={fate === "flying" ? "solid" : "soft"}
                  size={size}
                />
              )}
              {!hasLabel && fate === "flying" && <Envelope hue={hue} />}
              {fate === "lost" && <Mark kind="cross" size={22} />}
            </At>
          ))}
      </g>
    </>
  );
}
