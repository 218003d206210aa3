import { At, Bubble, Person } from "../../kit/index.ts";
import { Television } from "./Shop.tsx";

/** Each TV in the pile has a distance from the shopper, a height, and a tilt. */
const PILE = [
  [48, -15, 0],
  [83, -15, 0],
  [118, -15, 0],
  [65, -43, -7],
  [101, -43, 9],
] as const;

/** Draws a bargain hunter who stands on the origin. The TVs are on the right if `inward` is 1, or on the left if it's -1. */
export function Shopper({ inward }: { readonly inward: number }) {
  return (
    <>
      {PILE.map(([x, y, tilt]) => (
        <At key={x} x={inward * x} y={y} rotate={tilt} scale={0.47}>
          <Television />
        </At>
      ))}
      <Person look={5} mood="happy" y={-31} size={64} />
      <Bubble y={-65} shift={inward * 21} text="I’ll take five!" />
    </>
  );
}
