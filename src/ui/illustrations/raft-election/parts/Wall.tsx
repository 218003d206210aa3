/** The brick wall of a partition. */
import { along, color, Partition, SCENERY, useEnvironment, type Point } from "../../kit/index.ts";
import type { Layout } from "./layout.ts";
import type { Enclosure } from "./partition.ts";
import { routeOf } from "./route.ts";

const STEPS = Array.from({ length: 100 }, (_, i) => i / 100);

const boundsOf = ({ ids, hasRoof }: Enclosure, { xOf, step, top, isWide }: Layout) => ({
  left: xOf(ids[0]!) - step / 2,
  right: xOf(ids.at(-1)!) + step / 2,
  roof: hasRoof ? top - (isWide ? 44 : 34) : -Infinity,
});

/** Returns the fraction of a route at which it meets the wall, if it does. */
export function wallAlong({ from, to, bend }: ReturnType<typeof routeOf>, layout: Layout) {
  if (!layout.enclosure) return undefined;
  const { left, right, roof } = boundsOf(layout.enclosure, layout);
  const isInside = ([x, y]: Point): boolean => x > left && x < right && y > roof;
  return STEPS.find((t) => isInside(along(from, to, t, bend)) !== isInside(from));
}

export function Wall({ layout }: { readonly layout: Layout }) {
  const { isCut } = useEnvironment();
  const { enclosure, isWide, top, tall } = layout;
  // On a phone, a server's role can be as wide as its seat, so the wall ends above that line.
  const floor = isWide ? layout.floor : top + tall;
  if (!enclosure) return null;
  const { left, right, roof } = boundsOf(enclosure, layout);
  const r = isWide ? 26 : 18;
  const d = enclosure.hasRoof
    ? `M${left} ${floor} V${roof + r} q0 ${-r} ${r} ${-r} H${right - r} q${r} 0 ${r} ${r} V${floor}`
    : `M${left} ${floor} V${(isWide ? 0.28 : 0.4) * top}`;
  // If Alice can reach the servers behind the wall, her link goes through a gap in it.
  const contact = enclosure.ids.find((id) => !isCut("c1", id));
  const link = contact && routeOf("c1", contact, layout);
  const points = link && [link.from, link.to].join(" ");
  return (
    <g strokeLinecap="butt" style={{ fill: "none" }}>
      <Partition path={d} look="bricks" thickness={isWide ? 14 : 8} />
      {points && (
        <>
          <polyline
            points={points}
            strokeWidth={isWide ? 12 : 8}
            style={{ stroke: SCENERY.wall }}
          />
          <polyline points={points} strokeWidth={2.5} style={{ stroke: color("blue") }} />
        </>
      )}
    </g>
  );
}
