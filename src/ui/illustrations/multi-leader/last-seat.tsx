/** Alice and Bob both ask for the last seat on a plane, once with two sellers and once with a home leader. */
import {
  Arrow,
  At,
  Bubble,
  Chip,
  ExampleTag,
  Person,
  SCENERY,
  Scenery,
  Text,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Island } from "./parts/Island.tsx";
import { Plane } from "./parts/Plane.tsx";

interface SaleProps {
  readonly width: number;
  readonly hasHome: boolean;
}

/** Draws one sale, 150 units high. The origin is the middle of its top edge. */
function Sale({ width, hasHome }: SaleProps) {
  const isWide = width > 400;
  const edge = width / 2 - (isWide ? 56 : 43);
  return (
    <>
      <At x={-width / 2}>
        <Scenery width={width} height={150} rx={10} fill={SCENERY.sky} />
      </At>
      <Text
        x={12 - width / 2}
        y={15}
        anchor="start"
        text={hasHome ? "Only West sells it" : "Both leaders sell it"}
        size={14}
        hue={hasHome ? "good" : "bad"}
        weight={800}
      />
      <At y={isWide ? 84 : 90} scale={isWide ? 1.15 : 0.88}>
        <Plane>
          {hasHome ? (
            <Person id="c1" y={2} size={52} mood="happy" />
          ) : (
            <>
              <Person id="c2" x={11} y={-5} size={52} mood="worried" />
              <Person id="c1" x={-14} y={9} size={48} mood="worried" />
            </>
          )}
        </Plane>
      </At>
      <Bubble
        x={12}
        y={isWide ? 42 : 58}
        shift={isWide ? 20 : 0}
        text={hasHome ? "So roomy!" : "That’s my seat!"}
        hue={hasHome ? "good" : "bad"}
        size={13}
      />
      {(hasHome ? [-1] : [-1, 1]).map((side) => (
        <At key={side} x={side * edge}>
          <At y={62} scale={0.95}>
            <Island name={side < 0 ? "West" : "East"} hue={side < 0 ? "indigo" : "orange"} />
            <Text y={9} text="sold" size={14} />
          </At>
          <Arrow from={[0, 90]} to={[0, 107]} hue="ink" width={2} />
          <Chip
            y={127}
            text={`${side < 0 ? "Alice" : "Bob"}:\nseat 9A`}
            hue={hasHome ? "good" : "bad"}
            look="solid"
            size={13}
          />
        </At>
      ))}
      {hasHome && (
        <At x={edge}>
          <Person id="c2" y={116} size={54} mood="neutral" />
          <Bubble
            y={86}
            shift={-4}
            text={"West says\nit’s sold.\nOh well."}
            hue="warning"
            size={13}
          />
        </At>
      )}
    </>
  );
}

function Picture({ width, height }: PictureProps<object>) {
  const scale = (height - 5) / 300;
  return (
    <>
      {[false, true].map((hasHome, i) => (
        <At key={i} x={width / 2} y={i * (150 * scale + 5)} scale={scale}>
          <Sale width={width / scale} hasHome={hasHome} />
        </At>
      ))}
      <ExampleTag x={width - 6} y={14} anchor="end" size={13} />
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: () =>
    "When both leaders sell the last seat, Alice and Bob each get a ticket for it, so she has to sit on his lap. When only West sells it, Alice gets the ticket, and Bob is told that it’s sold out.",
  Picture,
} satisfies Drawing<object>;
