/** An example of a tied request, which waits in two lines until one of the leaves starts on it. */
import {
  Arrow,
  At,
  Bubble,
  Emblem,
  Envelope,
  ExampleTag,
  Mark,
  Person,
  SCENERY,
  Text,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Room, shardHue, SmallBookcase } from "./parts/props.tsx";

/** Each leaf, and the number of other queries that are ahead of Alice's. */
const LINES = [
  { id: "s2", ahead: 3, y: 0.24, note: "canceled" },
  { id: "s3", ahead: 0, y: 0.74, note: "starts" },
];

function Picture({ width, height }: PictureProps<null>) {
  const size = width > 500 ? 20 : 13;
  const leaf = 0.86 * width;
  const xOf = (place: number) => (0.7 - 0.11 * place) * width;
  return (
    <>
      <Room width={width} height={height} />
      <ExampleTag x={8} y={18} anchor="start" size={13} />
      <Person id="root" look={5} mood="happy" x={0.1 * width} y={0.48 * height} size={5.5 * size} />
      <Text x={0.1 * width} y={0.48 * height + 3.6 * size} text="root" size={size} />
      {LINES.map(({ id, ahead, y, note }) => (
        <At key={id} y={y * height}>
          <rect
            x={0.3 * width}
            y={1.4 * size}
            width={0.5 * width}
            height={8}
            rx={4}
            style={{ fill: SCENERY.wood }}
          />
          <Arrow
            from={[0.18 * width, (0.49 - y) * height]}
            to={[xOf(ahead) - 2 * size, 0]}
            hue={shardHue(2)}
            width={3}
            gap={6}
          />
          {Array.from({ length: ahead + 1 }, (_, i) => (
            <Envelope
              key={i}
              x={xOf(i)}
              size={(i === ahead ? 3.4 : 2.6) * size}
              hue={i === ahead ? shardHue(2) : "gray"}
            />
          ))}
          <Emblem name="cat-face" x={xOf(ahead)} size={2 * size} />
          <Mark
            kind={ahead > 0 ? "cross" : "check"}
            x={xOf(ahead) + 1.5 * size}
            y={-1.2 * size}
            size={1.6 * size}
          />
          <Text x={xOf(ahead)} y={2.7 * size} text={note} size={size} />
          <At x={leaf}>
            <SmallBookcase size={4 * size} hue={shardHue(2)} />
            <Text y={(ahead > 0 ? -3 : 3) * size} text={id} size={size} />
          </At>
        </At>
      ))}
      <Arrow from={[leaf, 0.63 * height]} to={[leaf, 0.35 * height]} hue="blue" width={5} />
      <Bubble
        x={leaf - 8}
        y={0.5 * height}
        side="left"
        text={"I’m starting.\nCancel yours!"}
        hue="blue"
        size={size}
      />
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: () =>
    "An example: the root queues a query at Leaf 2 and Leaf 3. Leaf 3 starts first, and tells Leaf 2 to cancel its copy.",
  Picture,
} satisfies Drawing<null>;
