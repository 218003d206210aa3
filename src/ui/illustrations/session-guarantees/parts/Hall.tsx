/** The party hall, and the days that decide whether it's open. */
import type { Street } from "../../../../protocols/session-guarantees/illustrations.ts";
import { EDGE, Emblem, SCENERY, tint } from "../../kit/index.ts";

const FLAGS = ["orange", "purple", "cyan", "lime"] as const;

/** Returns the day on which the visitor comes, and the day of the write with the highest number. */
export function daysOf({ counters, trail }: Street) {
  const copies = counters.flatMap(({ copies: { day } }) => day ?? []);
  const booked = copies.toSorted((a, b) => b.number - a.number)[0]?.value ?? "?";
  const today = trail.findLast(({ key }) => key === "day")?.value ?? "?";
  return { today, booked, isAgreed: copies.every(({ value }) => value === today) };
}

/** Draws the hall, 280 units wide, standing on the origin. */
export function Hall({ isOpen }: { readonly isOpen: boolean }) {
  const light = isOpen ? SCENERY.sun : SCENERY.metal;
  return (
    <>
      <g strokeWidth={1.4} style={{ stroke: EDGE }}>
        <rect x={-126} y={-112} width={252} height={112} style={{ fill: SCENERY.wall }} />
        <path d="M-140 -112 L-104 -156 H104 L140 -112 Z" style={{ fill: SCENERY.velvet }} />
        {[-108, -68, 44, 84].map((x) => (
          <path
            key={x}
            d={`M${x} -48 v-26 a12 12 0 0 1 24 0 v26 Z m12 0 v-38 m-12 20 h24`}
            style={{ fill: light }}
          />
        ))}
        <path
          d={`M-28 0 v-56 a28 28 0 0 1 56 0 v56 Z${isOpen ? "" : " M0 0 v-84"}`}
          style={{ fill: isOpen ? light : SCENERY.wood }}
        />
      </g>
      {isOpen ? (
        <>
          {Array.from({ length: 12 }, (_, i) => (
            <path
              key={i}
              d={`M${21 * i - 124} -111 h17 l-8.5 15 Z`}
              style={{ fill: tint(FLAGS[i % 4]!, 0.7) }}
            />
          ))}
          <Emblem name="birthday-cake" y={-48} size={40} />
          {[-138, 138].map((x) => (
            <Emblem key={x} name="balloon" x={x} y={-84} size={44} />
          ))}
        </>
      ) : (
        <Emblem name="locked" y={-42} size={36} />
      )}
    </>
  );
}
