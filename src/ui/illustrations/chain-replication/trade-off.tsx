/** One write in primary-backup and in a chain: the copies that the first server sends, and the delays until the reply. */
import {
  Arrow,
  At,
  Chip,
  ExampleTag,
  Explained,
  Panel,
  Person,
  SCENERY,
  Scenery,
  Text,
  type Drawing,
  type PictureProps,
  type Point,
} from "../kit/index.ts";
import { SmallBoard } from "./parts/SmallBoard.tsx";

/** A primary's write takes a request, the copies, their acks, and a response. */
const PRIMARY_DELAYS = 4;

interface DesignProps {
  readonly ids: readonly string[];
  readonly isChain: boolean;
  readonly reach: number;
}

/** Draws the client and the servers around the origin. The first server's own messages are orange. */
function Design({ ids, isChain, reach }: DesignProps) {
  const isWide = reach > 100;
  const radius = isWide ? 22 : 11;
  const client: Point = [0, -reach];
  const placeOf = (i: number): Point => {
    const shift = isChain ? 1 : 0;
    const angle = (2 * Math.PI * (i + shift)) / (ids.length + shift);
    return i === 0 && !isChain ? [0, 0] : [reach * Math.sin(angle), -reach * Math.cos(angle)];
  };
  const responder = isChain ? ids.length - 1 : 0;
  const hueAt = (i: number) => (i === 0 ? "orange" : i === responder ? "purple" : "blue");
  /** A primary's request and response run side by side. */
  const offset = isChain ? 0 : 0.4 * radius;
  return (
    <>
      <Person
        id="c1"
        y={-reach - 0.2 * radius}
        size={2.6 * radius}
        mood={isChain ? "asleep" : "happy"}
      />
      <At x={offset}>
        <Arrow from={client} to={placeOf(0)} gap={1.2 * radius} hue="gray" width={radius / 9} />
      </At>
      <At x={-offset}>
        <Explained as="Response: tells the client that the write is done">
          <Arrow
            from={placeOf(responder)}
            to={client}
            gap={(isChain ? 1 : 1.3) * radius}
            hue="good"
            width={radius / 5}
          />
        </Explained>
      </At>
      {ids.slice(1).map((id, i) => {
        const sender = isChain ? i : 0;
        return (
          <Arrow
            key={id}
            from={placeOf(sender)}
            to={placeOf(i + 1)}
            gap={radius + 1}
            hue={sender === 0 ? "orange" : "gray"}
            width={radius / (sender === 0 ? 4 : 9)}
          />
        );
      })}
      {ids.map((id, i) => (
        <At key={id} x={placeOf(i)[0]} y={placeOf(i)[1]} scale={i === 0 && !isChain ? 1.3 : 1}>
          {isWide ? (
            <SmallBoard name={id} hue={hueAt(i)} />
          ) : (
            <>
              <Panel
                x={-radius}
                y={-radius}
                width={2 * radius}
                height={2 * radius}
                hue={hueAt(i)}
              />
              <Text text={id} size={13} />
            </>
          )}
        </At>
      ))}
    </>
  );
}

function Picture({ facts: ids, width, height }: PictureProps<readonly string[]>) {
  const size = width > 500 ? 20 : 14;
  const halves = [false, true].map((isChain, i) => (
    <At key={i} x={width * (0.25 + 0.5 * i)}>
      <Scenery
        x={2 - width / 4}
        width={width / 2 - 4}
        height={height}
        rx={12}
        fill={SCENERY.wall}
      />
      <Text y={20} text={isChain ? "Chain" : "Primary-backup"} size={size + 4} />
      <At y={0.485 * height}>
        <Design ids={ids} isChain={isChain} reach={width > 500 ? 126 : 74} />
      </At>
      <Chip
        y={0.855 * height}
        text={`${ids[0]} sends ${isChain ? "1 copy" : `${ids.length - 1} copies`}`}
        hue={isChain ? "good" : "orange"}
        size={size}
      />
      <Chip
        y={0.945 * height}
        text={`c1 waits ${isChain ? ids.length + 1 : PRIMARY_DELAYS} delays`}
        hue={isChain ? "orange" : "good"}
        size={size}
      />
    </At>
  ));
  return (
    <>
      {halves}
      <ExampleTag x={width / 2} y={50} size={13} />
    </>
  );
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
