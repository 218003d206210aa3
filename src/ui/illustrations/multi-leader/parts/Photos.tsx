import type { Ocean } from "../../../../protocols/multi-leader/illustrations.ts";
import { At, Emblem, hueOf, Panel, Person, Text, tint, useEnvironment } from "../../kit/index.ts";
import { EMBLEMS } from "./Card.tsx";

/** Draws a vacation photo of where each traveler's ticket leads, 250 by 150 units around the origin. */
export function Photos({ flights }: Pick<Ocean, "flights">) {
  const { nameOf } = useEnvironment();
  return [0, 1].map((side) => {
    const [client, friend] = [`c${side + 1}`, `c${2 - side}`];
    const place = flights[client]?.value;
    if (place === undefined) return null;
    return (
      <At key={client} x={side ? 65 : -65} rotate={side ? 4 : -4}>
        <Panel x={-58} y={-72} width={116} height={144} />
        <rect
          x={-51}
          y={-65}
          width={102}
          height={88}
          rx={4}
          style={{ fill: tint(hueOf(place), 0.3) }}
        />
        <Emblem name={EMBLEMS[place] ?? "world-map"} x={18} y={-28} size={62} />
        <Person id={client} x={-26} y={-5} size={56} mood="worried" />
        <Text y={47} text={`Later, in ${place}:\n“${nameOf(friend)}? Hello?”`} size={14} />
      </At>
    );
  });
}
