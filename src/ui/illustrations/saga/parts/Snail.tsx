import { along, Chip, Emblem, Handle, Text, useEnvironment, type Point } from "../../kit/index.ts";

/** The service whose request is duplicated by each option of the second question in final-challenge.md. */
export const COPIED = [null, "flight", "hotel"];

interface SnailProps {
  readonly from: Point;
  readonly to: Point;
  readonly hasLabel: boolean;
}

/** Draws the final challenge's slow copy on its wire. The slower it is, the longer its trail from the agent. */
export function Snail({ from, to, hasLabel }: SnailProps) {
  const dial = useEnvironment().dialFor("snail");
  const at = (option: number): Point => along(from, to, 0.3 + 0.19 * option);
  const [x, y] = at(dial?.value ?? 0);
  return (
    <>
      <Emblem name="snail" x={x - 35} y={y - 4} size={44} />
      {hasLabel && (
        <Chip
          x={x + 16}
          // The label stays above the sticker on the service's corner.
          y={Math.min(y, to[1] - 58)}
          anchor="start"
          text={dial ? dial.format(dial.value) : "Slow copy"}
          hue="orange"
        />
      )}
      <Handle setting="snail" at={at} />
    </>
  );
}

/** Draws the snail on the road, because a phone's wires are too short for it. */
export function RoadSnail({ service, y }: { readonly service: string; readonly y: number }) {
  const dial = useEnvironment().dialFor("snail");
  const at = (option: number): Point => [200 + 70 * option, y];
  const when = dial ? `\n${dial.format(dial.value).toLowerCase()}` : "";
  return (
    <>
      <Text x={68} y={y} text={`Copy to ${service}${when}`} size={14} />
      <Handle setting="snail" at={at} />
      <Emblem name="snail" x={at(dial?.value ?? 0)[0] - 31} y={y - 4} size={34} />
    </>
  );
}
