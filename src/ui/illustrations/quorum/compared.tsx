/** One of two stacked runs of the store, with its price and its result: Alice's wait and the parcel's destination. */
import type { Store } from "../../../protocols/dynamo/pictures.ts";
import {
  At,
  Chip,
  color,
  Emblem,
  Head,
  hueOf,
  Mark,
  Person,
  SCENERY,
  Text,
  tint,
  useEnvironment,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Landmark } from "./parts/City.tsx";
import { describeShop, Shop } from "./parts/Shop.tsx";
import { moodOfAlice } from "./parts/Street.tsx";

/** The wait that fills the whole bar, in simulated µs. */
const LONGEST = 400_000;
/** The room for the parcel's destination on a laptop. */
const YARD = 130;

function Wait({ waited, length }: { readonly waited: number; readonly length: number }) {
  const bar = { x: -length / 2, y: -6, height: 12, rx: 6 };
  return (
    <>
      <rect {...bar} width={length} style={{ fill: tint("gray", 0.2), stroke: color("gray") }} />
      <rect
        {...bar}
        width={length * Math.min(1, waited / LONGEST)}
        style={{ fill: color("orange") }}
      />
    </>
  );
}

function Picture(props: PictureProps<Store>) {
  const { facts, width, height, time } = props;
  const { nodeOf, isForChild } = useEnvironment();
  const isWide = width > 500;
  const write = facts.rounds.find(({ isWrite }) => isWrite);
  const since = nodeOf("c1")?.waitingSince?.[0];
  const waited = write?.waited ?? Math.max(0, time - (since ?? time));
  const city = facts.rounds.findLast(
    ({ isWrite, stage, isOver }) => !isWrite && stage === "done" && isOver,
  )?.city;
  const isHome = city === facts.home;
  const seconds = `${(waited / 1e6).toFixed(1)} s`;
  const mood = moodOfAlice(facts) ?? "neutral";
  const size = isWide ? 72 : 40;
  return (
    <>
      <rect width={width} height={height} rx={12} style={{ fill: SCENERY.paper }} />
      <Shop {...props} width={isWide ? width - YARD : width} isBare />
      {isWide ? (
        <Person id="c1" x={66} y={42} size={62} mood={mood} />
      ) : (
        <Head id="c1" x={40} y={19} size={26} mood={mood} />
      )}
      <At x={isWide ? 66 : 40} y={isWide ? 86 : 44}>
        <Wait waited={waited} length={isWide ? 108 : 68} />
        <Text
          y={isWide ? 20 : 16}
          text={isForChild ? "The wait" : `${isWide ? "Waited" : "wait"} ${seconds}`}
          size={isWide ? 15 : 13}
          hue="orange"
        />
      </At>
      <At x={isWide ? width - YARD / 2 - 4 : 44} y={isWide ? 92 : 102}>
        {city !== undefined && <Landmark city={city} y={-0.2 * size} size={size} />}
        {city !== undefined && !isHome && <Emblem name="cat" x={0.55 * size} size={0.55 * size} />}
        {(isWide || city !== undefined) && (
          <At x={city === undefined ? 0 : -0.6 * size}>
            <Emblem name={isForChild ? "envelope" : "package"} size={0.55 * size} />
            {city !== undefined && (
              <Mark kind={isHome ? "check" : "cross"} y={-0.4 * size} size={isWide ? 22 : 16} />
            )}
          </At>
        )}
        {isWide && city !== undefined && (
          <Chip y={38} text={`Sent to ${city}`} hue={hueOf(city)} look="solid" size={14} />
        )}
      </At>
    </>
  );
}

export default {
  sizes: [
    [720, 180],
    [360, 180],
  ],
  describe: describeShop,
  Picture,
} satisfies Drawing<Store>;
