/** The three laws of a merge, with a colored card for each replica’s copy. */
import {
  At,
  Emblem,
  Explained,
  Panel,
  SCENERY,
  Text,
  type Drawing,
  type Hue,
  type PictureProps,
} from "../kit/index.ts";

const LAWS = [
  { name: "Commutative: any order", formula: "A+B=B+A" },
  { name: "Associative: any grouping", formula: "(A+B)+C=A+(B+C)" },
  { name: "Idempotent: any number of times", formula: "A+A=A" },
];
const HUES: Readonly<Record<string, Hue>> = { A: "purple", B: "orange", C: "cyan" };
const widthOf = (signs: readonly string[]) =>
  signs.reduce((sum, sign) => sum + (sign in HUES ? 34 : "()".includes(sign) ? 10 : 20), 0);

function Sign({ sign }: { readonly sign: string }) {
  const hue = HUES[sign];
  if (sign === "+")
    return (
      <Explained as="Handshake: merge two copies">
        <Emblem name="handshake" size={19} />
      </Explained>
    );
  if (!hue) return <Text text={sign} size={22} />;
  return (
    <>
      <Panel x={-15} y={-22} width={30} height={44} hue={hue} />
      <Text y={-10} text={sign} size={16} hue={hue} />
      <Emblem name="red-heart" y={10} size={17} />
    </>
  );
}

function Picture({ width, height }: PictureProps<object>) {
  const row = height / 3;
  return LAWS.map(({ name, formula }, i) => {
    const signs = formula.split("");
    return (
      <At key={name} y={i * row}>
        <rect y={3} width={width} height={row - 6} rx={12} style={{ fill: SCENERY.wall }} />
        <Text x={width / 2} y={0.19 * row} text={name} size={0.15 * row} />
        <At x={width / 2} y={0.62 * row} scale={width / 370}>
          {signs.map((sign, j) => (
            <At key={j} x={widthOf(signs.slice(0, j)) + (widthOf([sign]) - widthOf(signs)) / 2}>
              <Sign sign={sign} />
            </At>
          ))}
        </At>
      </At>
    );
  });
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: () => LAWS.map(({ name }) => `${name}.`).join(" "),
  Picture,
} satisfies Drawing<object>;
