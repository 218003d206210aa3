/** A what-if: the shop calls each program itself, and the mailer is down. */
import {
  Arrow,
  At,
  Bubble,
  EDGE,
  ExampleTag,
  FAINT,
  Mark,
  SCENERY,
  Scenery,
  Text,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Letters } from "./parts/Letters.tsx";
import { Shop } from "./parts/Shop.tsx";
import { Boxes, Customer, Mailbox, Monitor } from "./parts/Subscribers.tsx";

const PROGRAMS = [
  { name: "Screen", prop: <Monitor isOn />, isDown: false },
  { name: "Mailer 1", prop: <Mailbox isOn={false} />, isDown: true },
  { name: "Stock", prop: <Boxes />, isDown: false },
];

const ORDER = { key: "Ann", coupons: 0, isSkipped: true, placed: 0, served: null };

function Picture({ width, height }: PictureProps<null>) {
  const isWide = width > 500;
  const [half, zoom, size] = isWide ? [104, 1, 22] : [58, 0.7, 14];
  const [middle, door, floor] = [width / 2, 16 + 70 * zoom, 0.7 * height];
  const [desk, top] = [floor - 26 * zoom, floor - 96 * zoom];
  return (
    <>
      <Scenery width={width} height={height} rx={10} fill={SCENERY.sky} />
      <Scenery y={floor} width={width} height={height - floor} rx={10} fill={SCENERY.grass} />
      <ExampleTag x={10} y={20} anchor="start" size={13} />
      <At x={middle - 80 * zoom} y={14}>
        <Shop width={160 * zoom} height={70 * zoom} loss={0} />
      </At>
      {PROGRAMS.map(({ name, prop, isDown }, i) => (
        <At key={name} x={(width * (i + 0.5)) / 3}>
          <Arrow
            from={[(1 - i) * (width / 3 - 60 * zoom), door + 2]}
            to={[0, top - (isDown ? 18 : 4)]}
            hue={isDown ? "bad" : "orange"}
            width={4}
            isLost={isDown}
            isDashed={isDown}
          />
          <rect
            x={-half}
            y={top}
            width={2 * half}
            height={floor - top}
            rx={8}
            strokeWidth={1.5}
            style={{ fill: SCENERY.wall, stroke: FAINT }}
          />
          <At x={-0.6 * half} y={desk} scale={zoom} opacity={isDown ? 0.55 : 1}>
            {prop}
          </At>
          <At x={0.38 * half} y={desk - 34 * zoom}>
            {isDown ? (
              <Text text={"missed\nAnn"} hue="bad" size={size - 1} />
            ) : (
              <Letters names={[ORDER.key]} pitch={isWide ? 84 : 50} />
            )}
          </At>
          {isDown && <Mark kind="cross" x={10 - half} y={top + 12 * zoom} size={26 * zoom} />}
          <rect
            x={-half}
            y={desk}
            width={2 * half}
            height={floor - desk}
            rx={3}
            strokeWidth={2}
            style={{ fill: isDown ? SCENERY.stone : SCENERY.wood, stroke: EDGE }}
          />
          <Text
            y={(desk + floor) / 2}
            text={isDown && isWide ? `${name}: crashed` : name}
            hue={isDown ? "bad" : undefined}
            size={isWide ? 16 : 13}
          />
        </At>
      ))}
      <At x={middle + 20 * zoom} y={(floor + height) / 2}>
        <At scale={1.5 * zoom}>
          <Customer order={ORDER} width={width} now={null} />
        </At>
        <Bubble x={-108 * zoom} side="left" text={"Where’s my\ncoupon?"} hue="bad" size={size} />
      </At>
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: () =>
    "The shop calls three programs. The mailer is down, so it misses Ann’s order, and she gets no coupon.",
  Picture,
} satisfies Drawing<null>;
