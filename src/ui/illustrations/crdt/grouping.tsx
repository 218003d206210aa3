/** The two ways to group the merges of three copies. */
import {
  At,
  Chip,
  Emblem,
  ExampleTag,
  Panel,
  Text,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { hueOfReplica } from "./parts/Contents.tsx";

/** The likes that each replica starts with in scene 3. */
const LIKES = Object.entries({ n1: 2, n2: 1, n3: 0 });
const TOTAL = LIKES.reduce((sum, [, count]) => sum + count, 0);
const PITCH = 92;

function Picture({ width, height }: PictureProps<object>) {
  return (
    <>
      {[0, 1].map((first) => (
        <At key={first} x={42} y={((first + 0.5) * height) / 2}>
          <Panel
            x={first * PITCH - 39}
            y={-25}
            width={PITCH + 78}
            height={50}
            hue="blue"
            isDashed
          />
          <Text x={(first + 0.5) * PITCH} y={-14} text="first" hue="blue" size={13} />
          {LIKES.map(([id, count], i) => (
            <At key={id} x={i * PITCH} y={7}>
              {i > 0 && (
                <Emblem name="handshake" x={i === first + 1 ? -46 : first ? -50 : -42} size={18} />
              )}
              <Chip text={`${id} = ${count}`} hue={hueOfReplica(id)} look="solid" size={15} />
            </At>
          ))}
          <Text x={width - 52} y={7} anchor="end" text={`→ ${TOTAL} likes`} hue="good" size={17} />
        </At>
      ))}
      <ExampleTag x={width - 4} y={13} anchor="end" size={13} />
    </>
  );
}

export default {
  sizes: [[360, 112]],
  describe: () =>
    `Merging n1 and n2 first gives ${TOTAL} likes, and so does merging n2 and n3 first.`,
  Picture,
} satisfies Drawing<object>;
