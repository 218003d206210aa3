/** This file draws the final challenge's plan: an arrow for each link that can be delayed, with a snail on the delayed ones. */
import type { Inboxes } from "../../../../protocols/consensus-impossibility/mountain.ts";
import { along, Arrow, At, Clickable, Emblem, SURFACE, useEnvironment } from "../../kit/index.ts";
import type { Layout } from "./layout.ts";
import { hueFor, Token } from "./Places.tsx";
import { isDelayed } from "./remarks.ts";

export function Delays({ hikers, links, layout }: Inboxes & { readonly layout: Layout }) {
  const { actionOn, nameOf } = useEnvironment();
  const indexOf = (id: string) => hikers.findIndex((one) => one.id === id);
  const half = 0.78 * layout.row;
  const bend = half + 4;
  return links.map((link) => {
    const subject = {
      type: "choice",
      label: `${nameOf(link.from)} to ${nameOf(link.to)}`,
    } as const;
    if (!actionOn(subject)) return null;
    const [from, to] = [layout.hikers[indexOf(link.from)]!, layout.hikers[indexOf(link.to)]!];
    const { value } = hikers[indexOf(link.from)]!;
    const [x, y] = along(from, to, from[1] > to[1] ? 0.5 : from[1] < to[1] ? 0.62 : 0.37, bend);
    const isSlow = isDelayed(links, link.from, link.to);
    const area = { x: -half, y: -half, width: 2 * half, height: 2 * half };
    return (
      <g key={link.from + link.to}>
        <Arrow
          {...{ from, to, bend }}
          gap={0.85 * layout.person}
          hue={isSlow ? "orange" : hueFor(value)}
          width={3.5}
          isDashed={isSlow}
        />
        <At x={x} y={y}>
          <rect {...area} rx={10} style={{ fill: SURFACE }} />
          <Clickable subject={subject} {...area}>
            {isSlow ? (
              <Emblem name="snail" size={1.7 * half} />
            ) : (
              <Token value={value} size={1.3 * half} />
            )}
          </Clickable>
        </At>
      </g>
    );
  });
}
