/** The final challenge's message budget, drawn as a battery that drains with every message. */
import type { Crowd } from "../../../../protocols/epidemic/crowd.ts";
import { At, Chip, color, SURFACE, Text, tint, type PictureProps } from "../../kit/index.ts";
import { placesOf } from "./places.ts";

/** Draws a battery centered on the origin. `charge` is the fraction that's left. */
function Cell({ charge }: { readonly charge: number }) {
  const hue = charge > 0.25 ? "good" : "bad";
  return (
    <g>
      <rect x={52} y={-5} width={6} height={10} rx={2} style={{ fill: color(hue) }} />
      <rect
        x={-52}
        y={-12}
        width={104}
        height={24}
        rx={5}
        strokeWidth={2}
        style={{ fill: SURFACE, stroke: color(hue) }}
      />
      <rect
        x={-50}
        y={-10}
        width={100 * charge}
        height={20}
        rx={3}
        style={{ fill: tint(hue, 0.35) }}
      />
    </g>
  );
}

export function Battery(props: PictureProps<Crowd>) {
  const { allowance, overrun } = props.facts;
  const { cx, cy } = placesOf(props);
  const isWide = props.width > 500;
  return (
    <>
      {/* On a phone, the tally fills the top row. */}
      {allowance && isWide && (
        <At x={props.width - 72} y={18}>
          <Cell charge={allowance.left / allowance.budget} />
          <Text text={`${allowance.left} left`} size={13} />
        </At>
      )}
      {overrun && (
        <Chip
          x={cx}
          y={cy}
          text={`Over budget!\n${overrun.sent} messages, limit ${overrun.budget}`}
          hue="bad"
          look="solid"
          size={isWide ? 22 : 14}
        />
      )}
    </>
  );
}
