/** A crowd of clients updates a list through three servers, and only the servers have entries. */
import {
  Arrow,
  At,
  Chip,
  ExampleTag,
  Machine,
  Person,
  SCENERY,
  Scenery,
  Text,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";

const SERVERS = [
  { name: "A", hue: "green" },
  { name: "B", hue: "indigo" },
  { name: "C", hue: "brown" },
] as const;
const ROW = 4;

function Picture({ facts, width, height }: PictureProps<readonly number[]>) {
  const [size, font] = width > 500 ? [64, 20] : [36, 13];
  return (
    <>
      <Scenery width={width} height={height} fill={SCENERY.sky} />
      <Scenery y={0.58 * height} width={width} height={0.42 * height} fill={SCENERY.sand} />
      <ExampleTag x={8} y={18} anchor="start" size={13} />
      {SERVERS.map(({ name, hue }, i) => {
        const [x, entry] = [(width * (2 * i + 1)) / 6, width / 2 + (i - 1) * 4 * font];
        return (
          <g key={name}>
            {Array.from({ length: facts[i]! }, (_, k) => (
              <Person
                key={k}
                look={5 * i + k}
                shirt={hue}
                mood="happy"
                size={size}
                x={x + ((k % ROW) - 1.5) * 0.75 * size}
                y={0.36 * height - Math.floor(k / ROW) * 0.65 * size}
              />
            )).toReversed()}
            <At x={x} y={0.55 * height}>
              <Machine id={`Server ${name}`} hue={hue} width={8 * font} height={size + 16}>
                <Text text={`${facts[i]} updates`} size={font} />
              </Machine>
            </At>
            <Arrow from={[x, 0.66 * height]} to={[entry, 0.75 * height]} hue={hue} width={3} />
            <Chip
              x={entry}
              y={0.83 * height}
              text={String(facts[i])}
              hue={hue}
              look="solid"
              size={2 * font}
              width={3.8 * font}
            />
          </g>
        );
      })}
      <Text x={width / 2} y={0.945 * height} text="The merged list’s version" size={font} />
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: ({ facts }) =>
    `In this example, three servers count their clients’ updates, so the version is (${facts.join(",")}).`,
  Picture,
} satisfies Drawing<readonly number[]>;
