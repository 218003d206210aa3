/** The four requests that gave the van two drivers, in a loop where each must come before the next. */
import {
  Arrow,
  At,
  Chip,
  ExampleTag,
  Head,
  Panel,
  SCENERY,
  Text,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Van } from "./parts/Props.tsx";

/** The requests go clockwise, and each one says why it comes before the next. */
const STEPS = [
  { id: "c2", text: "claims it", x: 0.2, y: 0.17, why: "program\norder" },
  { id: "c2", text: "sees it free", x: 0.8, y: 0.17, why: "He missed\nher claim" },
  { id: "c3", text: "claims it", x: 0.8, y: 0.83, why: "program\norder" },
  { id: "c3", text: "sees it free", x: 0.2, y: 0.83, why: "She missed\nhis claim" },
];

function Picture({ width, height }: PictureProps<null>) {
  const size = width > 500 ? 20 : 13;
  return (
    <>
      <rect width={width} height={height} rx={12} style={{ fill: SCENERY.paper }} />

      {STEPS.map(({ id, text, x, y, why }, i) => {
        const next = STEPS[(i + 1) % STEPS.length]!;
        const [dx, dy] = [(next.x - x) * width, (next.y - y) * height];
        return (
          <At key={i} x={x * width} y={y * height}>
            <Arrow
              from={[0, 0]}
              to={[dx, dy]}
              gap={(dy === 0 ? 5.2 : 2.6) * size}
              hue="bad"
              width={size / 3.5}
            />
            <Chip
              x={dx / 2}
              y={dy / 2 - 2.2 * size * Math.sign(dx)}
              text={why}
              size={Math.min(17, size)}
            />
            <Panel
              x={-4.8 * size}
              y={-2.2 * size}
              width={9.6 * size}
              height={4.4 * size}
              hue={i % 2 ? undefined : "blue"}
            />
            <Head id={id} mood="worried" x={-2.9 * size} size={2.7 * size} />
            <Text x={1.6 * size} text={`${id}\n${text}`} size={size} />
          </At>
        );
      })}
      <At x={width / 2} y={height / 2} scale={size / 12}>
        <Van>
          <Head id="c2" mood="sad" x={15} y={-12} size={23} />
          <Head id="c3" mood="sad" x={-29} y={-12} size={23} />
        </Van>
      </At>
      <ExampleTag x={width - 6} y={16} anchor="end" size={13} />
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: () =>
    "A loop: Bob’s write comes before his read, which comes before Carol’s write. That comes before her read, which comes before Bob’s write.",
  Picture,
} satisfies Drawing<null>;
