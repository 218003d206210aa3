/** A what-if with a semantic lock, as a comic of two panels: Bob is told to retry, and then he gets the seat. */
import {
  Arrow,
  At,
  Bubble,
  Chip,
  ExampleTag,
  Explained,
  Person,
  SURFACE,
  Text,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Booking } from "./parts/Bookings.tsx";
import { Land } from "./parts/Scenery.tsx";

const PANELS = [
  {
    title: "1. Alice’s trip is unfinished",
    guest: "c1",
    sign: "pending for c1",
    reply: "Try again soon.",
    hue: "warning",
    mood: "neutral",
  },
  {
    title: "2. Her trip is compensated, and Bob retries",
    guest: "c2",
    sign: "pending for c2",
    reply: "It’s yours!",
    hue: "good",
    mood: "happy",
  },
] as const;

function Picture({ width, height }: PictureProps<null>) {
  const [scale, size, person] = width > 500 ? [1.55, 19, 110] : [0.85, 13, 62];
  const row = height / 2;
  const [ground, plane, bob] = [row - 22, 0.24 * width, 0.87 * width];
  return PANELS.map(({ title, guest, sign, reply, hue, mood }, i) => (
    <At key={title} y={i * row}>
      <Land width={width} height={row} ground={ground} />
      <Text x={14} y={size + 6} anchor="start" text={title} size={size} />
      <At x={plane} y={ground}>
        <Booking index={0} guests={[guest]} scale={scale} />
        <Explained as="Semantic lock: marks a booking whose saga isn’t finished">
          <Chip x={20 * scale} y={-68 * scale - size} text={sign} hue="warning" size={size} />
        </Explained>
      </At>
      <Bubble
        x={plane + 76 * scale}
        y={ground - 56 * scale}
        side="right"
        text={reply}
        hue={hue}
        size={size}
      />
      <Arrow
        from={[bob - 0.5 * person, ground - 14 * scale]}
        to={[plane + 90 * scale, ground - 14 * scale]}
        hue="orange"
        width={4}
        label="book"
      />
      <Person id="c2" x={bob} y={ground - person / 2 - 8} size={person} mood={mood} />
      <Text x={bob} y={ground + 4} text="c2" size={size} />
      {i === 0 && <ExampleTag x={width - 8} y={size + 6} anchor="end" size={size} />}
      {i > 0 && <path d={`M0 0 H${width}`} strokeWidth={6} style={{ stroke: SURFACE }} />}
    </At>
  ));
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: () =>
    "This is a made-up example. While Alice’s seat is pending, Bob is told to try again. After her trip is compensated, he gets it.",
  Picture,
} satisfies Drawing<null>;
