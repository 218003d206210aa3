/** A what-if: Ava messages the fans one by one, until her phone crashes. */
import {
  Arrow,
  At,
  Chip,
  ExampleTag,
  hueOf,
  SCENERY,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { FanWithPhone } from "./parts/Fan.tsx";
import { imagined, NEWS } from "./parts/imagined.ts";
import { ORDER, placesOf } from "./parts/places.ts";
import { TownMap } from "./parts/TownMap.tsx";
import { Stage } from "./parts/Venue.tsx";

const AVA = "n1";
const IDS = ORDER.map((number) => `n${number}`);
/** Ava gets to the fans who stand closest to her. */
const REACHED = ["n2", "n7", "n9", "n10", "n5", "n4"];
/** The sketch starts when scene 1 opens, and each message takes the same time, in µs. */
const [START, STEP] = [1.2e6, 55e3];

function Picture({ width, height, time }: PictureProps<null>) {
  const isWide = width > 500;
  const sent = Math.max(0, (time - START) / STEP);
  const told = REACHED.slice(0, Math.floor(sent));
  const facts = imagined(IDS, [AVA, ...told], sent > REACHED.length + 0.5 ? AVA : null);
  const { size, cx, cy, ix, iy, place, path } = placesOf({ facts, width, height, deciding: null });
  const [scale, font] = isWide ? [1.1, 22] : [0.66, 13];
  return (
    <>
      <rect width={width} height={height} rx={14} style={{ fill: SCENERY.wall }} />
      {isWide && (
        <At x={cx - ix - 8} y={cy - iy}>
          <TownMap width={2 * ix + 16} height={2 * iy + 16} />
        </At>
      )}
      <ExampleTag x={10} y={18} anchor="start" size={13} />
      {facts.fans.map((fan) => (
        <At key={fan.id} x={place(fan.id)[0]} y={place(fan.id)[1]}>
          <FanWithPhone fan={fan} audience={facts} size={size} isCrowded={!isWide} />
        </At>
      ))}
      {REACHED.slice(0, Math.ceil(sent)).map((id, i) => (
        <Arrow
          key={id}
          {...path(AVA, id)}
          hue={hueOf(NEWS.city)}
          width={isWide ? 3 : 2}
          progress={Math.min(1, sent - i)}
        />
      ))}
      {facts.isOver && (
        <>
          <Chip
            x={cx - ix}
            y={cy + 8}
            anchor="start"
            text="crashed"
            hue="bad"
            size={isWide ? 18 : 13}
          />
          <At x={cx + 0.28 * ix} y={cy + 0.55 * iy}>
            <Chip y={-128 * scale - font} text="Wrong city" hue="bad" size={isWide ? 17 : 13} />
            <At scale={scale}>
              <Stage hue="gray" isOpen={false} />
            </At>
            <Chip
              y={1.2 * font}
              text={`${IDS.length - 1 - told.length} fans miss the show`}
              hue="bad"
              look="solid"
              size={font}
            />
          </At>
        </>
      )}
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: () => "Ava tells six fans, and then her phone crashes. The other 13 miss the show.",
  Picture,
} satisfies Drawing<null>;
