import type { Counter } from "../../../../protocols/load-balancing/pictures.ts";
import {
  color,
  EDGE,
  Explained,
  FAINT,
  Handle,
  Text,
  useEnvironment,
  type Point,
} from "../../kit/index.ts";

/** The settings that can have a lever, each with the start of its label. */
const LEVERS = [
  ["speed", "s1: "],
  ["weight", "s1: "],
  ["load", ""],
] as const;

/** Returns the lever that the open toy or exercise offers, if there is one. */
export function useLever(): (typeof LEVERS)[number] | undefined {
  const { dialFor } = useEnvironment();
  return LEVERS.find(([id]) => dialFor(`set ${id}`));
}

/** Draws the lever along the top of the picture, above the checkouts that start at `x`. */
export function Lever({
  counters,
  x,
  width,
}: {
  readonly counters: readonly Counter[];
  readonly x: number;
  readonly width: number;
}) {
  const { nodeOf, isForChild, dialFor } = useEnvironment();
  const lever = useLever();
  if (!lever) return null;
  const level = dialFor(`set ${lever[0]}`)!.value;
  const isDown = (id: string) => nodeOf(id)?.status === "crashed";
  const leverAt = (share: number): Point => [x + 96 + share * (width - x - 114), 16];
  return (
    <>
      <Text
        x={x + 86}
        y={16}
        anchor="end"
        text={
          isForChild ? `s1’s ${lever[0]}` : `${lever[1]}${Math.round(100 * level)}% ${lever[0]}`
        }
      />
      {[1, level].map((share, i) => (
        <path
          key={i}
          d={`M${leverAt(0).join(" ")} L${leverAt(share).join(" ")}`}
          strokeWidth={8}
          style={{ stroke: i ? color("blue") : FAINT }}
        />
      ))}
      {lever[0] === "load" &&
        counters.map(({ id }, i) => (
          <Explained key={id} as={isDown(id) && "Red segment: the crashed server’s capacity"}>
            <rect
              x={leverAt(i / counters.length)[0]}
              y={7}
              width={(leverAt(1)[0] - leverAt(0)[0]) / counters.length}
              height={18}
              strokeWidth={2}
              fillOpacity={isDown(id) ? 0.45 : 0}
              style={{ fill: color("bad"), stroke: isDown(id) ? color("bad") : EDGE }}
            />
          </Explained>
        ))}
      <Handle setting={`set ${lever[0]}`} at={leverAt} isBare />
    </>
  );
}
