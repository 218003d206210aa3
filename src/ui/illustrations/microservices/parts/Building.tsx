import { At, Emblem, Text } from "../../kit/index.ts";
import { EMBLEMS, hueAt, Storefront } from "./props.tsx";

interface BuildingProps {
  readonly id: keyof typeof EMBLEMS;
  /** The center. */
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly height: number;
  readonly text: number;
}

/** Draws a service in an example, where it has no state. */
export function Building({ id, x, y, width, height, text }: BuildingProps) {
  return (
    <At x={x - width / 2} y={y - height / 2}>
      <Storefront width={width} height={height} hue={id === "shop" ? "orange" : hueAt(id)} />
      <Text x={width / 2} y={12 + text} text={id} size={text} />
      <Emblem name={EMBLEMS[id]} x={width / 2} y={height / 2 + text + 3} size={0.45 * height} />
    </At>
  );
}
