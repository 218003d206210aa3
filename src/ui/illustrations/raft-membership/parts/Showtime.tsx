/** Once Alice has landed, the show takes over the picture. */
import type { Assembly } from "../../../../lessons/raft-membership/illustrations.ts";
import {
  At,
  Bubble,
  Chip,
  EDGE,
  Emblem,
  Head,
  hueOf,
  Person,
  SCENERY,
  Scenery,
  useEnvironment,
  type PictureProps,
} from "../../kit/index.ts";
import { Landmark } from "../../raft-replication/parts/Skyline.tsx";
import { Recap } from "./Recap.tsx";
import { Row } from "./Row.tsx";

interface HallProps {
  readonly city: string;
  readonly hasFans: boolean;
  readonly hasStar: boolean;
  readonly width: number;
  readonly height: number;
}

/** Draws a stage and its seats. The origin is the middle of its top. */
function Hall({ city, hasFans, hasStar, width, height }: HallProps) {
  const { isForChild } = useEnvironment();
  const [half, floor] = [width / 2, 0.74 * height];
  const isHit = hasFans && hasStar;
  // Alice's bubble has to fit between her head and the city's sign.
  const unit = Math.min(0.42 * height, 0.4 * width, floor - 54);
  const seats = Math.floor(width / (0.42 * unit)) - 1;
  const size = width > 300 && height > 220 ? 18 : 13;
  const cheer = isForChild ? "Hooray!" : "Encore!";
  return (
    <>
      <Scenery
        x={-half}
        width={width}
        height={height}
        rx={10}
        fill={hasFans ? (isForChild ? SCENERY.sky : SCENERY.night) : SCENERY.stone}
      />
      {hasFans && !isForChild && (
        <path
          d={`M-14 0 h28 L${0.75 * unit} ${floor} H${-0.75 * unit} Z`}
          opacity={0.7}
          style={{ fill: SCENERY.sun }}
        />
      )}
      <g strokeWidth={2} style={{ stroke: EDGE, fill: hasFans ? SCENERY.velvet : SCENERY.metal }}>
        {!isForChild &&
          [-1, 1].map((side) => (
            <path
              key={side}
              d={`M${side * (half - 1)} 1 H${side * 0.6 * half} Q${side * 0.65 * half} ${0.4 * floor} ${side * 0.92 * half} ${0.55 * floor} V${floor} H${side * (half - 1)} Z`}
            />
          ))}
        <rect
          x={1 - half}
          y={floor}
          width={width - 2}
          height={0.07 * height}
          style={{ fill: isForChild ? SCENERY.grass : SCENERY.wood }}
        />
      </g>
      <Landmark city={city} x={-0.8 * unit} y={floor - 0.3 * unit} size={0.6 * unit} />
      {hasStar && (
        <>
          <Person id="c1" mood={isHit ? "happy" : "sad"} y={floor - 0.48 * unit} size={unit} />
          <Emblem
            name={isForChild ? "soccer-ball" : "guitar"}
            x={0.42 * unit}
            y={floor - 0.28 * unit}
            size={0.55 * unit}
          />
        </>
      )}
      {isHit &&
        [-1.6, 1.8].map((x) => (
          <Emblem key={x} name="party-popper" x={x * unit} y={0.45 * floor} size={0.55 * unit} />
        ))}
      {Array.from({ length: seats }, (_, i) => (
        <At key={i} x={((i + 1) * width) / (seats + 1) - half} y={height - 0.23 * unit}>
          {hasFans ? (
            <Head look={(i % 5) + 3} mood={isHit ? "happy" : "sad"} size={0.37 * unit} />
          ) : (
            <Emblem name="chair" size={0.38 * unit} />
          )}
        </At>
      ))}
      <Chip y={size} text={city} hue={hueOf(city)} look="solid" size={size} />
      <Bubble
        x={isHit ? 1.3 * unit : hasFans ? 0.35 * unit : 0}
        y={hasFans ? floor + 4 : floor - unit + 8}
        text={isHit ? cheer : hasFans ? "Where’s\nc1?!" : "Hello? Anybody?"}
        hue={isHit ? "good" : "bad"}
        size={hasFans ? size : Math.min(size, 15)}
      />
    </>
  );
}

/** Returns the city that a client just flew to, or null. */
export const destinationOf = ({ clients }: Assembly): string | null =>
  clients.find(({ flewTo }) => flewTo !== null)?.flewTo ?? null;

/** Draws the hall that Alice flew to and the one that her fans went to. Below them are the servers or, in one of two runs, a recap. */
export function Showtime({ facts, width, height }: PictureProps<Assembly>) {
  const destination = destinationOf(facts);
  const cities = [...new Set([destination, facts.show])].filter((city) => city !== null);
  const [isWide, hasRow] = [width > 500, height > 250];
  const hall = hasRow ? 0.6 * height : height - 30;
  const room = (width + 6) / cities.length;
  return (
    <>
      <Scenery width={width} height={height} rx={10} fill={SCENERY.wall} />
      {cities.map((city, i) => (
        <At key={city} x={(i + 0.5) * room - 3}>
          <Hall
            city={city}
            hasFans={city === facts.show}
            hasStar={city === destination}
            width={room - 6}
            height={hall}
          />
        </At>
      ))}
      {hasRow ? (
        <Row
          facts={{ ...facts, isCounted: false, marksBackers: false }}
          width={width}
          top={hall + (isWide ? 30 : 22)}
          size={isWide ? 82 : 52}
          detail="city"
        />
      ) : (
        <Recap facts={facts} width={width} y={hall + 15} />
      )}
    </>
  );
}
