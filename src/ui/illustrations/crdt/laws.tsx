/** The three laws of a merge, with a colored card for each replica’s copy. */
import {
  At,
  Emblem,
  ExampleTag,
  Explained,
  Panel,
  SCENERY,
  Scenery,
  Text,
  type Drawing,
  type Hue,
  type PictureProps,
} from "../kit/index.ts";

/** Brackets mark the result of a merge. */
const LAWS = [
  { name: "Commutative: any order", formula: "A + B = [AB] = B + A" },
  { name: "Associative: any grouping", formula: "( A + B ) + C = [ABC] = A + ( B + C )" },
  { name: "Idempotent: any number of times", formula: "A + A = [A]" },
];
const HUES: Readonly<Record<string, Hue>> = { A: "purple", B: "orange", C: "cyan" };
/** The width of one replica's like on a card. */
const PITCH = 18;

/** Returns the replicas whose likes are on a card, or none for any other sign. */
const ownersOf = (sign: string) => sign.split("").filter((letter) => letter in HUES);
const widthOf = (signs: readonly string[]) =>
  signs.reduce((sum, sign) => {
    const count = ownersOf(sign).length;
    return sum + (count > 0 ? PITCH * count + 13 : "()".includes(sign) ? 10 : 20);
  }, 0);

function Sign({ sign }: { readonly sign: string }) {
  const owners = ownersOf(sign);
  if (sign === "+")
    return (
      <Explained as="Handshake: merge two copies">
        <Emblem name="handshake" size={19} />
      </Explained>
    );
  if (owners.length === 0) return <Text text={sign} size={22} />;
  const width = PITCH * owners.length + 10;
  return (
    <>
      <Panel x={-width / 2} y={-24} width={width} height={48} hue={HUES[sign] ?? "good"} />
      {owners.map((owner, i) => (
        <At key={owner} x={PITCH * (i - (owners.length - 1) / 2)}>
          <Text y={-10} text={owner} size={17} hue={HUES[owner]} />
          <Emblem name="red-heart" y={10} size={16} />
        </At>
      ))}
    </>
  );
}

function Picture({ width, height }: PictureProps<object>) {
  const row = height / 3;
  return LAWS.map(({ name, formula }, i) => {
    const signs = formula.split(" ");
    return (
      <At key={name} y={i * row}>
        <Scenery y={3} width={width} height={row - 6} rx={12} fill={SCENERY.wall} />
        <Text x={14} anchor="start" y={0.19 * row} text={name} size={0.15 * row} />
        {i === 0 && <ExampleTag x={width - 10} y={0.19 * row} anchor="end" size={13} />}
        <At x={width / 2} y={0.62 * row} scale={Math.min(width / 426, row / 90)}>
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
  describe: () =>
    "A merge gives the same result in any order (commutative), in any grouping (associative), and any number of times (idempotent).",
  Picture,
} satisfies Drawing<object>;
