/** A what-if: three generals act out an algorithm for six, with two puppets each. One traitor then counts as two. */
import type { Puppets } from "../../../protocols/byzantine-generals/siege.ts";
import {
  At,
  Chip,
  Crown,
  EDGE,
  Explained,
  Mark,
  SCENERY,
  Scenery,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Officer } from "./parts/Props.tsx";

const verdictOf = ({ hasTraitor }: Puppets): string =>
  hasTraitor
    ? "If 6 can beat 2 traitors, then 3 can beat 1."
    : "3 real generals play an army of 6.";

function Picture({ facts, width, height }: PictureProps<Puppets>) {
  const { ids, hasTraitor } = facts;
  const [person, font] = width > 500 ? [80, 18] : [46, 13];
  const [roof, floor] = [0.31 * height, 0.82 * height];
  const [bar, puppet] = [roof + 0.1 * height, floor - person / 2];
  const outline = { stroke: EDGE, strokeWidth: 1.6 };
  return (
    <g>
      <Scenery width={width} height={height} rx={12} fill={SCENERY.sky} />
      <g {...outline}>
        <rect
          x={12}
          y={roof}
          width={width - 24}
          height={floor - roof}
          style={{ fill: SCENERY.paper }}
        />
        {[-1, 1].map((side) => (
          <path
            key={side}
            d={`M${width / 2 + side * (width / 2 - 12)} ${roof} h${-side * 0.09 * width} Q${width / 2 + side * 0.43 * width} ${0.55 * height} ${width / 2 + side * (width / 2 - 20)} ${floor} h${side * 8} Z`}
            style={{ fill: SCENERY.velvet }}
          />
        ))}
        <Scenery
          x={12}
          y={floor}
          width={width - 24}
          height={height - floor - 12}
          rx={4}
          fill={SCENERY.wood}
        />
        <rect
          x={12}
          y={roof - 6}
          width={width - 24}
          height={20}
          rx={4}
          style={{ fill: SCENERY.wood }}
        />
      </g>
      {ids.slice(0, 3).map((id, i) => {
        const hasHorns = hasTraitor && i === 2;
        return (
          <At key={id} x={width * (0.22 + 0.28 * i)}>
            <Officer
              {...{ id, hasHorns }}
              y={roof - 6 - 0.58 * person}
              size={1.2 * person}
              mood="happy"
            />
            {i === 0 && <Crown y={roof - 6 - 1.25 * person} size={0.42 * person} />}
            <path
              d={`M0 ${roof + 14} V${bar} M${-0.8 * person} ${bar} H${0.8 * person}`}
              strokeWidth={5}
              style={{ stroke: EDGE }}
            />
            <Chip y={roof + 4} text={id} hue={hasHorns ? "bad" : "gray"} size={13} />
            {[id, ids[i + 3] ?? id].map((role, k) => (
              <At key={k} x={(k - 0.5) * 1.05 * person}>
                <path
                  d={`M0 ${bar} V${puppet} M${-0.2 * person} ${bar} L${-0.34 * person} ${floor - 6} M${0.2 * person} ${bar} L${0.34 * person} ${floor - 6}`}
                  style={{ stroke: EDGE }}
                />
                <Officer
                  id={role}
                  hasHorns={hasHorns}
                  y={puppet}
                  size={0.9 * person}
                  mood={hasTraitor && !hasHorns ? "happy" : "neutral"}
                />
                {i === 0 && k === 0 && <Crown y={puppet - person / 2} size={0.32 * person} />}
                {hasTraitor && !hasHorns && (
                  <Explained as="Check mark: this loyal puppet agrees with the other loyal ones">
                    <Mark
                      kind="check"
                      x={0.3 * person}
                      y={floor - 0.2 * person}
                      size={0.32 * person}
                    />
                  </Explained>
                )}
              </At>
            ))}
          </At>
        );
      })}
      <Chip
        x={width / 2}
        y={(floor + height - 12) / 2}
        text={verdictOf(facts)}
        hue={hasTraitor ? "bad" : "gray"}
        size={font}
      />
    </g>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: ({ facts }) => verdictOf(facts),
  Picture,
} satisfies Drawing<Puppets>;
