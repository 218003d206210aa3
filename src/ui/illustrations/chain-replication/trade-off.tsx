/** One write in primary-backup and in a chain: the copies that the first server sends, and the delays until the reply. */
import {
  Arrow,
  At,
  color,
  EDGE,
  Envelope,
  Explained,
  Person,
  SCENERY,
  Text,
  Timer,
  tint,
  type Drawing,
  type PictureProps,
  type Point,
} from "../kit/index.ts";

/** A primary's write takes a request, the copies, their acks, and a response. */
const PRIMARY_DELAYS = 4;

interface DesignProps {
  readonly ids: readonly string[];
  readonly isChain: boolean;
  readonly width: number;
  readonly height: number;
}

/** Draws one design. The first server's own messages are orange. */
function Design({ ids, isChain, width, height }: DesignProps) {
  const isWide = width > 500;
  const [left, radius, size] = isWide ? [130, 17, 17] : [66, 10, 13];
  const pitch = (width - left - radius - 10) / Math.max(1, ids.length - 1);
  const placeOf = (i: number): Point => [
    left + i * pitch,
    (isChain ? 0.4 : i === 0 ? 0.3 : 0.62) * height,
  ];
  const client: Point = [0.3 * left, placeOf(0)[1]];
  const [copies, delays] = isChain ? [1, ids.length + 1] : [ids.length - 1, PRIMARY_DELAYS];
  const icon = isWide ? 20 : 13;
  return (
    <>
      <rect
        width={width}
        height={height}
        rx={12}
        style={{ fill: isChain ? SCENERY.sky : SCENERY.wall }}
      />
      <Text x={width / 2} y={20} text={isChain ? "Chain" : "Primary-backup"} size={size + 3} />
      <Arrow from={client} to={placeOf(0)} gap={radius + 4} />
      {isChain && (
        <Arrow
          from={[placeOf(ids.length - 1)[0], client[1] + radius]}
          to={[client[0] + 1.4 * radius, client[1] + 1.6 * radius]}
          bend={0.14 * height}
          hue="good"
          isDashed
        />
      )}
      {!isChain && (
        <Arrow
          from={[left - radius, client[1] + 0.8 * radius]}
          to={[client[0] + 1.4 * radius, client[1] + 0.8 * radius]}
          hue="good"
          isDashed
        />
      )}
      {ids.slice(1).map((id, i) => {
        const [x, y] = placeOf(i + 1);
        return isChain ? (
          <Arrow
            key={id}
            from={placeOf(i)}
            to={[x, y]}
            gap={radius}
            hue={i === 0 ? "orange" : "gray"}
            width={isWide ? 3 : 1.5}
          />
        ) : (
          <Arrow
            key={id}
            from={placeOf(0)}
            to={[x, y - radius - 4]}
            bend={2 + 2.2 * i}
            hue="orange"
            width={isWide ? 2.5 : 1.5}
          />
        );
      })}
      <Person id="c1" x={client[0]} y={client[1]} size={3.2 * radius} mood="neutral" />
      {ids.map((id, i) => (
        <At key={id} x={placeOf(i)[0]} y={placeOf(i)[1]}>
          <rect
            x={-radius}
            y={-radius}
            width={2 * radius}
            height={2 * radius}
            rx={5}
            strokeWidth={2}
            style={{
              fill: tint(
                i === 0 ? "orange" : isChain && i === ids.length - 1 ? "purple" : "blue",
                0.4,
              ),
              stroke: i === 0 ? color("orange") : EDGE,
            }}
          />
          <Text text={id} size={size} />
        </At>
      ))}
      <At x={12} y={height - 2.7 * icon + (isWide ? 8 : 3)}>
        <Text
          anchor="start"
          text={`${ids[0]} sends ${copies} ${copies === 1 ? "copy" : "copies"}`}
          size={size}
          hue="orange"
        />
        {Array.from({ length: copies }, (_, i) => (
          <Envelope key={i} x={10 * size + i * 1.4 * icon} size={1.1 * icon} hue="orange" />
        ))}
        <At y={1.35 * icon}>
          <Text anchor="start" text={`${delays} delays`} size={size} hue="blue" />
          {Array.from({ length: delays }, (_, i) => (
            <Explained key={i} as="Network delay: one hop that Alice has to wait for">
              <Timer x={10 * size + i * 1.4 * icon} left={1} size={icon} hue="blue" />
            </Explained>
          ))}
          {!isChain && isWide && (
            <Text
              x={10 * size + delays * 1.4 * icon}
              anchor="start"
              text="request, copies, acks, response"
              size={15}
              hue="blue"
            />
          )}
        </At>
      </At>
    </>
  );
}

function Picture({ facts, width, height }: PictureProps<readonly string[]>) {
  return [false, true].map((isChain, i) => (
    <At key={i} y={(i * (height + 8)) / 2}>
      <Design ids={facts} isChain={isChain} width={width} height={(height - 8) / 2} />
    </At>
  ));
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: ({ facts: { length } }) =>
    `A primary sends ${length - 1} copies, and a write takes ${PRIMARY_DELAYS} delays. A head sends one copy, and a write takes ${length + 1}.`,
  Picture,
} satisfies Drawing<readonly string[]>;
