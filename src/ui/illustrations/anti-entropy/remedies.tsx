/** Three ways to catch up, each with a sketch of what passes between the replicas. */
import type { Remedy } from "../../../protocols/anti-entropy/shop.ts";
import {
  Arrow,
  At,
  EDGE,
  hueOf,
  Machine,
  Panel,
  Person,
  SCENERY,
  Text,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";

const NO_FLAW = "No row slips through.";

interface SketchProps {
  readonly name: Remedy["name"];
  /** The distance from the origin to each replica. */
  readonly reach: number;
  readonly isWide: boolean;
}

function Sketch({ name, reach, isWide }: SketchProps) {
  const [scale, size] = isWide ? [1, 18] : [0.55, 13];
  if (name === "Hinted handoff")
    return (
      <>
        <Arrow
          from={[-reach, 22 * scale]}
          to={[reach, 22 * scale]}
          hue={hueOf("Oslo")}
          width={3}
          isDashed
        />
        <At y={-22} scale={size / 18}>
          <path
            d="M-44 -30 H44 V18 L32 30 H-44 Z M44 18 H32 V30"
            strokeWidth={2}
            style={{ fill: SCENERY.sun, stroke: EDGE }}
          />
        </At>
        <Text y={-22} text={"For n2:\nOslo"} size={size} />
      </>
    );
  if (name === "Read repair")
    return (
      <>
        <Person id="c2" size={84 * scale} mood="neutral" />
        <Arrow
          from={[38 * scale, 22 * scale]}
          to={[reach, 22 * scale]}
          hue={hueOf("Oslo")}
          width={3}
        />
        <Text
          x={isWide ? 70 : 40}
          y={isWide ? 42 : 36}
          text="Oslo"
          hue={hueOf("Oslo")}
          size={size}
        />
        {["Oslo", "Rome"].map((city, i) => (
          <g key={city}>
            <Arrow
              from={[(2 * i - 1) * reach, 0]}
              to={[(2 * i - 1) * 32 * scale, 0]}
              hue={hueOf(city)}
              width={3}
            />
            <Text
              x={(2 * i - 1) * (isWide ? 70 : 40)}
              y={isWide ? -20 : -34}
              text={city}
              hue={hueOf(city)}
              size={size}
              isStruck={i === 1}
            />
          </g>
        ))}
      </>
    );
  return (
    <>
      {[-1, 1].map((side) => (
        <Arrow
          key={side}
          from={[side * 54 * scale, 0]}
          to={[side * reach, 0]}
          hue="good"
          width={3}
        />
      ))}
      <At scale={scale}>
        {Array.from({ length: 16 }, (_, i) => (
          <path
            key={i}
            d={`M${25 * (i % 4) - 48} ${25 * (i >> 2) - 48} h21 v21 h-21 Z m5 7 h11 m-11 7 h7`}
            strokeWidth={1.5}
            style={{ fill: SCENERY.paper, stroke: EDGE }}
          />
        ))}
      </At>
    </>
  );
}

function Picture({ facts, width, height }: PictureProps<readonly Remedy[]>) {
  const isWide = width > 500;
  const pitch = (height - 8) / facts.length;
  const [left, big, small, reach, box] = isWide ? [28, 23, 17, 108, 70] : [16, 15, 13, 46, 32];
  return (
    <>
      <rect width={width} height={height} rx={14} style={{ fill: SCENERY.wall }} />
      {facts.map(({ name, method, flaw }, i) => (
        <At key={name} y={8 + i * pitch}>
          <Panel
            x={8}
            y={0}
            width={width - 16}
            height={pitch - 8}
            hue={flaw ? undefined : "good"}
          />
          <Text x={left} y={0.18 * pitch} anchor="start" text={name} size={big} />
          <Text
            x={left}
            y={0.47 * pitch}
            anchor="start"
            text={method}
            size={small}
            weight={500}
            max={13 * small}
          />
          <Text
            x={left}
            y={0.76 * pitch}
            anchor="start"
            text={flaw ?? NO_FLAW}
            size={small}
            hue={flaw ? "bad" : "good"}
          />
          <At x={width - left - box - reach} y={pitch / 2 - 2}>
            {["n1", "n2"].map((id, side) => (
              <Machine
                key={id}
                id={id}
                kind="database"
                x={(2 * side - 1) * (reach + box / 2 + 2)}
                width={box}
                height={box + 14}
              />
            ))}
            <Sketch name={name} reach={reach} isWide={isWide} />
          </At>
        </At>
      ))}
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: ({ facts }) =>
    facts.map(({ name, method, flaw }) => `${name}: ${method} ${flaw ?? NO_FLAW}`).join(" "),
  Picture,
} satisfies Drawing<readonly Remedy[]>;
