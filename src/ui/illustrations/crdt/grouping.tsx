/** The two ways to group the merges of three copies. */
import {
  Arrow,
  At,
  Chip,
  Emblem,
  ExampleTag,
  Panel,
  SCENERY,
  Scenery,
  Text,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { hueOfReplica } from "./parts/Contents.tsx";

const LIKES = Object.entries({ n1: 2, n2: 1, n3: 3 });
const TOTAL = LIKES.reduce((sum, [, count]) => sum + count, 0);
/** The layout is for a phone's height, and it's scaled up from there. */
const HEIGHT = 330;
/** The tops of the three separate copies, the first merge, and the second merge. */
const [START, MIDDLE, END] = [40, 122, 214];
const ROW = 25;

/** Draws a merged copy. The origin is its top center. */
function Merged({ entries, hue }: { readonly entries: typeof LIKES; readonly hue?: "good" }) {
  return (
    <>
      <Panel x={-56} y={0} width={112} height={ROW * entries.length + 8} hue={hue} />
      {entries.map(([id, count], i) => (
        <At key={id} y={4 + (i + 0.5) * ROW}>
          <Chip x={-27} text={`${id} = ${count}`} hue={hueOfReplica(id)} look="solid" size={13} />
          {Array.from({ length: count }, (_, k) => (
            <Emblem key={k} name="red-heart" x={10 + 17 * k} size={16} />
          ))}
        </At>
      ))}
    </>
  );
}

function Picture({ width, height }: PictureProps<object>) {
  const scale = height / HEIGHT;
  const half = width / scale / 2;
  const pitch = half / 3 - 3;
  return (
    <>
      {[0, 1].map((first) => {
        const pair = LIKES.slice(first, first + 2);
        const middle = (first - 0.5) * pitch;
        const side = first === 0 ? 1 : -1;
        return (
          <At key={first} x={((first + 0.5) * width) / 2} scale={scale}>
            <Scenery
              x={2 - half / 2}
              width={half - 4}
              height={HEIGHT}
              rx={12}
              fill={SCENERY.wall}
            />
            <Text y={19} text={`${pair.map(([id]) => id).join(" and ")} merge first`} size={16} />
            {LIKES.map(([id, count], i) => {
              const [x, hue] = [(i - 1) * pitch, hueOfReplica(id)];
              const isLast = i === 1 + side;
              return (
                <g key={id}>
                  <Panel x={x - 27} y={START} width={54} height={50} hue={hue} />
                  <Text x={x} y={START + 14} text={`${id} = ${count}`} hue={hue} size={14} />
                  {Array.from({ length: count }, (_, k) => (
                    <Emblem
                      key={k}
                      name="red-heart"
                      x={x + 16 * (k - (count - 1) / 2)}
                      y={START + 35}
                      size={16}
                    />
                  ))}
                  <Arrow
                    from={[x, START + 53]}
                    to={isLast ? [side * 42, END - 3] : [(x + middle) / 2, MIDDLE - 3]}
                    hue={hue}
                  />
                </g>
              );
            })}
            <At x={middle} y={MIDDLE}>
              <Merged entries={pair} />
            </At>
            <Arrow from={[middle, MIDDLE + 2 * ROW + 11]} to={[-side * 20, END - 3]} />
            <At y={END}>
              <Merged entries={LIKES} hue="good" />
            </At>
            <Text y={HEIGHT - 17} text={`${TOTAL} likes`} size={19} weight={800} />
          </At>
        );
      })}
      <Chip
        x={width / 2}
        y={(END + 42) * scale}
        text="="
        hue="good"
        look="solid"
        size={26 * scale}
      />
      <ExampleTag x={width / 2} y={height - 18} size={13} />
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: () =>
    `Merging n1 and n2 first gives ${TOTAL} likes, and so does merging n2 and n3 first.`,
  Picture,
} satisfies Drawing<object>;
