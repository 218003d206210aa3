/** The band and the size of its audience, which fill the square before a rumor starts and after it dies. */
import type { Crowd } from "../../../../protocols/epidemic/crowd.ts";
import { At, hueOf, Text, type PictureProps } from "../../kit/index.ts";
import { placesOf } from "./places.ts";
import { Stage } from "./Venue.tsx";

export function Turnout(props: PictureProps<Crowd>) {
  const { fans, view } = props.facts;
  const { cx, cy, iy } = placesOf(props);
  const isWide = props.width > 500;
  const city = fans.find(({ news }) => news)?.news?.city;
  const coming = fans.filter(({ news }) => news).length;
  // On the opening card, Ava's speech bubble takes the left side of the square, or all of it on a phone.
  if (city === undefined || (view === "start" && !isWide)) return null;
  return (
    <At x={cx + (view === "start" ? 70 : 0)} y={cy + 0.55 * iy}>
      <At scale={isWide ? 1.2 : 0.65}>
        <Stage hue={hueOf(city)} isOpen />
      </At>
      <Text
        y={isWide ? 24 : 14}
        text={`Headed to ${city}: ${coming} of ${fans.length} fans`}
        size={isWide ? 20 : 13}
      />
    </At>
  );
}
