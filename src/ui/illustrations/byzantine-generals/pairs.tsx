/** A what-if: three generals act out an algorithm for six, with two puppets each. One traitor then counts as two. */
import type { Puppets } from "../../../protocols/byzantine-generals/siege.ts";
import {
  At,
  Chip,
  color,
  Crown,
  EDGE,
  ExampleTag,
  Explained,
  Mark,
  SCENERY,
  Scenery,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Officer } from "./parts/Props.tsx";

const TRAITOR = 2;

function Picture({ facts: { ids }, width, height }: PictureProps<Puppets>) {
  const xOf = (general: number) => width * (0.22 + 0.28 * general);
  const [person, font] = width > 500 ? [80, 19] : [46, 13];
  const [roof, floor] = [0.39 * height, 0.82 * height];
  const [bar, puppet] = [roof + 0.09 * height, floor - person / 2];
  return (
    <g>
      <Scenery width={width} height={height} rx={12} fill={SCENERY.sky} />
      <Scenery
        x={12}
        y={floor}
        width={width - 24}
        height={height - floor - 3}
        rx={4}
        fill={SCENERY.wood}
      />
      <g stroke={EDGE} strokeWidth={1.6}>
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
            d={`M${width / 2 + side * (width / 2 - 12)} ${roof} h${-side * 0.09 * width} Q${width / 2 + side * 0.43 * width} ${0.6 * height} ${width / 2 + side * (width / 2 - 20)} ${floor} h${side * 8} Z`}
            style={{ fill: SCENERY.velvet }}
          />
        ))}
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
        const hasHorns = i === TRAITOR;
        const hue = hasHorns ? "bad" : "gray";
        return (
          <At key={id} x={xOf(i)}>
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
              style={{ stroke: color(hue) }}
            />
            <Chip y={roof + 4} text={id} hue={hue} size={13} />
            {[-1, 1].map((side) => (
              <At key={side} x={0.525 * side * person} y={puppet}>
                <path
                  d={`M${-0.3 * person} ${0.3 * person} V${-0.6 * person} L0 ${bar - puppet} L${0.3 * person} ${-0.6 * person} V${0.3 * person}`}
                  strokeWidth={2}
                  style={{ fill: "none", stroke: color(hue) }}
                />
                <Officer {...{ id, hasHorns }} size={0.8 * person} mood="happy" />
                {i === 0 && side < 0 && <Crown y={-0.45 * person} size={0.3 * person} />}
                {!hasHorns && (
                  <Explained as="Check mark: this puppet agrees with the other loyal puppets">
                    <Mark kind="check" x={0.3 * person} y={0.3 * person} size={0.32 * person} />
                  </Explained>
                )}
              </At>
            ))}
          </At>
        );
      })}
      <Chip
        x={width / 2}
        y={floor + 0.045 * height + 1}
        text="But 3 can’t beat 1, so 6 can’t beat 2."
        hue="bad"
        look="solid"
        size={font}
      />
      <Chip
        x={width / 2}
        y={0.065 * height}
        text="If 6 could beat 2 traitors, 3 could beat 1."
        size={font}
      />
      <ExampleTag x={66} y={height - 17} size={13} />
    </g>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: () =>
    "Three generals work two puppets each. If six could beat two traitors, three could beat one.",
  Picture,
} satisfies Drawing<Puppets>;
