/** The band and the size of its audience, which fill the square before a rumor starts and once its outcome is clear. */
import type { Crowd } from "../../../../protocols/epidemic/crowd.ts";
import {
  At,
  Bubble,
  Chip,
  Emblem,
  hueOf,
  Person,
  Text,
  useEnvironment,
  type PictureProps,
} from "../../kit/index.ts";
import { lookFor } from "./Fan.tsx";
import { Hat } from "./Hat.tsx";
import { placesOf } from "./places.ts";
import { Snowman, Stage } from "./Venue.tsx";

export function Turnout(props: PictureProps<Crowd>) {
  const { fans, view, isOver, winner } = props.facts;
  const { isForChild } = useEnvironment();
  const { cx, cy, iy } = placesOf(props);
  const isWide = props.width > 500;
  const city = fans.find(({ news }) => news)?.news?.city;
  const coming = fans.filter(({ news }) => news).length;
  // On the opening card, Ava's speech bubble takes the left side of the square, and a phone has no room for the stage.
  if (city === undefined || (view === "start" && !isWide && !isForChild)) return null;
  const [scale, size] = isWide ? [1.2, 20] : [0.72, 13];
  const [isFull, isEmpty] = [coming === fans.length, isOver && 2 * coming < fans.length];
  const missing = isOver && !isEmpty ? fans.length - coming : 0;
  const greeting =
    (winner && `This one’s for ${winner}!`) ||
    (isFull && "A full house!") ||
    (isEmpty && `Hello, ${city}! …Hello?`) ||
    (missing > 0 && "Who’s missing?");
  return (
    <At x={cx + (view === "start" ? 70 : 0)} y={cy + 0.55 * iy}>
      <At scale={scale}>
        {isForChild ? (
          <Snowman />
        ) : (
          <Stage hue={hueOf(city)} isOpen isEmpty={isEmpty || missing > 0} />
        )}
        {isFull &&
          [-1, 1].map((side) => (
            <g key={side} transform={`scale(${side} 1)`}>
              <Emblem name="party-popper" x={138} y={-50} size={64} />
            </g>
          ))}
        {winner && (
          <At x={-104} y={-38}>
            <Person id={winner} look={lookFor(winner)} mood="happy" shirt={hueOf(city)} size={84} />
            <Hat id={winner} size={84} />
          </At>
        )}
      </At>
      {!isForChild && greeting && <Bubble y={-80 * scale} text={greeting} size={size} />}
      {!isForChild && missing > 0 && (
        <Chip
          y={1.2 * size}
          text={`${missing} ${missing === 1 ? "fan misses" : "fans miss"} the show`}
          hue="bad"
          look="solid"
          size={size}
        />
      )}
      {!isForChild && missing === 0 && (
        <Text
          y={1.2 * size}
          text={`Headed to ${city}: ${coming} of ${fans.length} fans`}
          size={size}
        />
      )}
    </At>
  );
}
