/** The store's customers. No two of them have both the same face and the same shirt. */
import { color, Mark, Person, SURFACE, type Mood } from "../../kit/index.ts";

const MEN = "Ivan Kofi Liam Omar Sam Quinn Vic Felix Wes Hugo Jamal Luis Nico".split(" ");
const WOMEN = "Hana Jade Maya Rosa Noor Tara Ximena Uma Yuki Greta Zoe Iris Kira Mei Opal".split(
  " ",
);
const SHIRTS = ["cyan", "lime", "orange", "indigo", "green"] as const;

interface CustomerProps {
  readonly name: string;
  readonly size: number;
  readonly mood: Mood;
  readonly x?: number;
  readonly y?: number;
}

/** Draws a customer. Gus and Priya are in neither list, and no one else has their faces. */
export function Customer({ name, ...props }: CustomerProps) {
  const i = Math.max(MEN.indexOf(name), WOMEN.indexOf(name));
  const look = (MEN.includes(name) ? [3, 1, 5] : [0, 6, 2])[i % 3] ?? (name === "Gus" ? 7 : 4);
  return <Person look={look} shirt={SHIRTS[i % 5]} {...props} />;
}

/** Draws a customer's request on its way, or the response. */
export function Walker({
  name,
  size,
  mood,
  isServed,
}: CustomerProps & { readonly isServed?: boolean }) {
  return (
    <>
      <circle
        r={0.72 * size}
        strokeWidth={2}
        style={{ fill: SURFACE, stroke: color(isServed ? "good" : "blue") }}
      />
      <Customer name={name} size={1.2 * size} mood={mood} />
      {isServed && <Mark kind="check" x={0.6 * size} y={0.45 * size} size={0.6 * size} />}
    </>
  );
}
