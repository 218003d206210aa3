import {
  color,
  EDGE,
  LabNode,
  Mark,
  SCENERY,
  SURFACE,
  Text,
  tint,
  useEnvironment,
} from "../../kit/index.ts";

export const SHOP = "shop";
const STRIPES = 6;

/** Draws a storefront from its top left corner. `loss` is what duplicate coupons have cost, in dollars. */
export function Shop({
  width,
  height,
  loss,
}: {
  readonly loss: number;
  readonly width: number;
  readonly height: number;
}) {
  const isDown = useEnvironment().nodeOf(SHOP)?.status === "crashed";
  const stripe = width / STRIPES;
  return (
    <LabNode id={SHOP} x={-3} y={-2} width={width + 6} height={height + 4}>
      <g strokeWidth={1.6} style={{ stroke: EDGE }}>
        <rect
          x={3}
          y={4}
          width={width - 6}
          height={height - 4}
          style={{ fill: loss > 0 ? tint("bad", 0.25) : SCENERY.paper }}
        />
        {Array.from({ length: STRIPES }, (_, i) => (
          <path
            key={i}
            d={`M${i * stripe} 0 h${stripe} v${0.22 * height} a${stripe / 2} ${0.14 * height} 0 0 1 ${-stripe} 0 Z`}
            style={{ fill: i % 2 ? SURFACE : color(isDown ? "gray" : "orange") }}
          />
        ))}
      </g>
      <Text
        x={width / 2}
        y={0.69 * height}
        text={loss === 0 ? SHOP : `${width > 100 ? `${SHOP}: ` : ""}−$${loss}`}
        hue={loss > 0 ? "bad" : undefined}
        size={width > 100 ? 18 : 13}
        weight={800}
      />
      {isDown && <Mark kind="cross" x={width} y={10} />}
    </LabNode>
  );
}
