/** One write in primary-backup and in a chain: the copies that the first server sends, and the delays until the reply. */
import {
  Arrow,
  At,
  Chip,
  ExampleTag,
  Panel,
  Person,
  SCENERY,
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

/** Draws the servers around the origin. The first server's own messages are orange. */
function Design({ ids, isChain, reach }: DesignProps) {
  const isWide = reach > 100;
  const radius = isWide ? 22 : 11;
  const placeOf = (i: number): Point => {
    const angle = (2 * Math.PI * i) / (ids.length + (isChain ? 1 : -1));
    return i === 0 && !isChain ? [0, 0] : [reach * Math.sin(angle), -reach * Math.cos(angle)];
  };
  return (
    <>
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
        <At key={id} x={placeOf(i)[0]} y={placeOf(i)[1]} scale={i === 0 ? 1.3 : 1}>
          {isWide ? (
            <SmallBoard name={id} hue={i === 0 ? "orange" : "blue"} />
          ) : (
            <>
              <Panel
                x={-radius}
                y={-radius}
                width={2 * radius}
                height={2 * radius}
                hue={i === 0 ? "orange" : "blue"}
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
  const [size, shift] = width > 500 ? [20, 36] : [14, 0];
  return [false, true].map((isChain, i) => (
    <At key={i} x={width * (0.25 + 0.5 * i)}>
      <rect
        x={2 - width / 4}
        width={width / 2 - 4}
        height={height}
        rx={12}
        style={{ fill: isChain ? SCENERY.sky : SCENERY.wall }}
      />
      {!isChain && <ExampleTag y={46} size={13} />}
      <Text y={20} text={isChain ? "Chain" : "Primary-backup"} size={size + 4} />
      <At y={0.47 * height}>
        <Design ids={ids} isChain={isChain} reach={width > 500 ? 126 : 74} />
      </At>
      {width > 500 && (
        <Person id="c1" x={-126} y={0.88 * height} size={84} mood={isChain ? "asleep" : "happy"} />
      )}
      <Chip
        x={shift}
        y={0.84 * height}
        text={`${ids[0]} sends ${isChain ? "1 copy" : `${ids.length - 1} copies`}`}
        hue={isChain ? "good" : "orange"}
        size={size}
      />
      <Chip
        x={shift}
        y={0.935 * height}
        text={`c1 waits ${isChain ? ids.length + 1 : PRIMARY_DELAYS} delays`}
        hue={isChain ? "orange" : "good"}
        size={size}
      />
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
