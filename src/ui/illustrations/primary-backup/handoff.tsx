/** The two steps of a request. The learner chooses how many of them the primary does before it ships. */
import { useState } from "react";
import {
  Arrow,
  At,
  Chip,
  color,
  Crown,
  Emblem,
  ExampleTag,
  Panel,
  SCENERY,
  Scenery,
  Text,
  type Drawing,
  type PictureProps,
  type Point,
} from "../kit/index.ts";
import { Cheer } from "../kit/Cheer.tsx";
import { Thumb } from "../kit/Thumb.tsx";
import { createDial } from "../kit/use-dial.ts";
import { Die } from "./parts/Die.tsx";
import { FilteredPhoto } from "./parts/FilteredPhoto.tsx";

const HANDOFFS = [
  {
    x: 0.2,
    cargo: "“random filter”",
    bytes: "20 bytes",
    verdict: "Tiny, but the copies differ",
    hue: "bad",
  },
  {
    x: 0.5,
    cargo: "“sunglasses”",
    bytes: "20 bytes",
    verdict: "Tiny, and deterministic!",
    hue: "good",
  },
  {
    x: 0.86,
    cargo: "1,000 photos",
    bytes: "3 GB",
    verdict: "They match, but that took 3 GB",
    hue: "warning",
  },
] as const;

function Pile({ filter }: { readonly filter: number }) {
  return [-12, 9, 0].map((tilt) => (
    <At key={tilt} rotate={tilt}>
      <FilteredPhoto filter={filter} size={54} />
    </At>
  ));
}

function Picture({ width, height }: PictureProps<object>) {
  const [done, setDone] = useState(0);
  const { x, cargo, bytes, verdict, hue } = HANDOFFS[done]!;
  const scale = height / 330;
  const placeOf = (steps: number): Point => [HANDOFFS[steps]!.x * width, 122 * scale];
  const dial = createDial(
    "What A ships",
    [0, 1, 2],
    [done, setDone],
    (steps) => HANDOFFS[steps]!.cargo,
  );
  return (
    <>
      <Scenery width={width} height={height} rx={12} fill={SCENERY.wall} />
      <Panel x={10} y={10} width={width - 20} height={102 * scale} hue="orange" />
      <At x={0.1 * width} y={62 * scale} scale={scale}>
        <Crown y={-26} />
        <Text text="n1" size={26} />
      </At>
      <At x={0.35 * width} y={48 * scale} scale={scale}>
        <Die roll={1} size={44} />
        <Text y={46} text="1. Pick a filter" />
      </At>
      <At x={0.68 * width} y={48 * scale} scale={scale}>
        <Pile filter={0} />
        <Text y={46} text="2. Apply it" />
      </At>
      <path
        d={`M${x * width} 14 V${160 * scale}`}
        strokeWidth={3}
        strokeDasharray="6 6"
        style={{ stroke: color("blue") }}
      />
      {["n2", "n3"].map((id, i) => (
        <g key={id}>
          <Arrow
            from={[x * width, 170 * scale]}
            to={[(0.27 + 0.46 * i) * width, 212 * scale]}
            width={done === 2 ? 7 : 2.5}
            hue="blue"
          />
          <At x={(0.27 + 0.46 * i) * width} y={254 * scale} scale={scale}>
            <Panel x={-78} y={-38} width={156} height={76} hue="blue" />
            <Text x={-58} text={id} size={26} />
            {done === 0 ? (
              <At x={-22}>
                <Die roll={i + 2} size={28} />
              </At>
            ) : (
              <Emblem name={done === 1 ? "party-popper" : "snail"} x={-22} />
            )}
            <At x={38}>
              <Pile filter={done === 0 ? i + 1 : 0} />
            </At>
          </At>
        </g>
      ))}
      <Chip
        x={x * width}
        y={160 * scale}
        text={`${cargo}\n${bytes}`}
        hue="blue"
        size={13 * scale}
      />
      <ExampleTag x={done === 2 ? 50 : width - 50} y={160 * scale} size={13} />
      <g aria-live="polite">
        <Chip
          x={width / 2}
          y={312 * scale}
          text={verdict}
          hue={hue}
          look="solid"
          size={15 * scale}
        />
      </g>
      <Cheer when={hue === "good"} />
      <Thumb dial={dial} at={placeOf} />
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: () =>
    "n1 picks a random filter and then applies it to 1,000 photos. It can ship before, between, or after those steps, and the backups do the rest.",
  Picture,
} satisfies Drawing<object>;
