/** The lab's replicas, each with Fay's and Max's rows, and the two clients. */
import type { Branches, Copy } from "../../../protocols/anti-entropy/shop.ts";
import {
  At,
  Chip,
  Clickable,
  Explained,
  hueOf,
  Link,
  Machine,
  Mark,
  Person,
  SCENERY,
  Scenery,
  Speech,
  Text,
  useEnvironment,
  type Drawing,
  type PictureProps,
  type Point,
} from "../kit/index.ts";
import { Record } from "./parts/Record.tsx";

/** The left half of the picture. The second replica and the second client mirror the first ones. */
const WIDE = {
  box: [180, 192],
  first: [108, 112],
  third: 342,
  client: [74, 328],
  person: 72,
} as const;
const NARROW = {
  box: [116, 144],
  first: [66, 82],
  third: 250,
  client: [36, 226],
  person: 42,
} as const;

const CLIENTS = ["c1", "c2"];

function verdictOf({ differing, valuesMatch }: Branches, isForChild: boolean): string {
  if (isForChild) return valuesMatch ? "Books match" : "A mix-up!";
  if (differing === 0) return "All rows match";
  if (valuesMatch) return "Values match";
  return differing === 1 ? "1 row differs" : `${differing} rows differ`;
}

const addressIn = (copy: Copy | null): string => (copy ? (copy.value ?? "deleted") : "no row");

function Picture({ facts, width, height, messages }: PictureProps<Branches>) {
  const { isCutEitherWay, isForChild, nodeOf } = useEnvironment();
  const isWide = width > 500;
  const { box, first, third, client, person } = isWide ? WIDE : NARROW;
  const [right, low] = [box[0] / 2, box[1] / 2];
  const mirror = ([x, y]: Point, id: string): Point => [id.endsWith("2") ? width - x : x, y];
  /** Returns where the link between `id` and `other` meets `id`. */
  const endOf = (id: string, other: string): Point => {
    if (CLIENTS.includes(id)) return mirror([client[0], client[1] - person / 2 - 6], id);
    if (id === "n3") {
      const [dx, y] = CLIENTS.includes(other)
        ? [right, isWide ? third : third - low / 2]
        : [right / 3, third - low];
      return mirror([width / 2 - dx, y], other);
    }
    if (CLIENTS.includes(other)) return mirror([client[0], first[1] + low], id);
    return mirror([first[0] + right, first[1] + (other === "n3" ? 0.15 : -0.7) * low], id);
  };
  const flying = messages.filter(({ fate }) => fate === "flying");
  const replicas = facts.branches.map(({ id }) => id);
  // A client's link to any replica but its usual one is drawn only while it's in use or cut.
  const isDrawn = (a: string, b: string) =>
    !CLIENTS.includes(b) ||
    a[1] === b[1] ||
    isCutEitherWay(a, b) ||
    flying.some(({ from, to }) => [from, to].includes(a) && [from, to].includes(b));
  /** Lifts a client's link to the far replica over the third replica. */
  const bendOf = (a: string, b: string): number =>
    (isWide ? 24 : 14) * (a + b === "n1c2" ? 1 : a + b === "n2c1" ? -1 : 0);
  const floor = first[1] + low + 22;
  return (
    <g>
      <Scenery width={width} height={height} rx={14} fill={SCENERY.wall} />
      <path
        d={`M0 ${floor} H${width} V${height - 14} q0 14 -14 14 H14 q-14 0 -14 -14 Z`}
        style={{ fill: SCENERY.sand }}
      />
      {replicas.flatMap((a, i) =>
        [...replicas.slice(i + 1), ...CLIENTS]
          .filter((b) => isDrawn(a, b))
          .map((b) => (
            <Link
              key={a + b}
              a={a}
              b={b}
              from={endOf(a, b)}
              to={endOf(b, a)}
              bend={bendOf(a, b)}
              messages={flying}
              hasLabel={
                isWide && !CLIENTS.includes(b) && flying.every(({ label }) => label.length < 10)
              }
            />
          )),
      )}
      <Chip
        x={width / 2}
        y={isWide ? 96 : 62}
        text={verdictOf(facts, isForChild)}
        hue={facts.valuesMatch ? "good" : "warning"}
        look="solid"
        size={isWide ? 19 : 13}
      />
      <Text
        x={width / 2}
        y={isWide ? 124 : 92}
        text={`Showing 2${isWide ? " " : "\n"}of ${facts.total} ${isForChild ? "names" : "rows"}`}
        size={13}
        hue="gray"
      />
      {facts.branches.map(({ id, fay, max, root }) => {
        const [x, y] = id === "n3" ? [width / 2, third] : mirror(first, id);
        return (
          <Machine key={id} id={id} x={x} y={y} width={box[0]} height={box[1]}>
            {isWide && !isForChild && (
              <At x={8 - right} y={-low}>
                <Explained as="Root hash: a fingerprint of all of this replica’s rows">
                  <Text anchor="start" text={`root ${root}`} size={13} weight={500} />
                </Explained>
              </At>
            )}
            <At y={-9}>
              <Record
                copy={fay}
                isHidden={false}
                width={box[0] - (isWide ? 20 : 12)}
                height={box[1] - (isWide ? 68 : 64)}
              />
            </At>
            <Chip
              y={low - 27}
              text={`Max: ${addressIn(max)}`}
              hue={max?.checksums ? "bad" : max?.value ? hueOf(max.value) : "gray"}
              look={max ? "soft" : "open"}
              size={13}
            />
          </Machine>
        );
      })}
      {CLIENTS.map((id, i) => {
        const [x, y] = mirror(client, id);
        const inward = 1 - 2 * i;
        return (
          <At key={id} x={x} y={y}>
            <Clickable
              subject={{ type: "node", id }}
              x={-person / 2}
              y={-person / 2 - 4}
              width={person}
              height={person + 8}
            >
              <Person id={id} size={person} />
            </Clickable>
            {nodeOf(id)?.status === "crashed" && <Mark kind="cross" y={person / 2} />}
            <Text x={inward * (person / 2 + 19)} y={person / 4} text={id} />
            <Speech
              id={id}
              y={person / 2 + 4}
              side="below"
              shift={inward * (isWide ? 14 : 22)}
              size={13}
              max={isWide ? 150 : 96}
            />
          </At>
        );
      })}
    </g>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: ({ facts }) =>
    [
      ...facts.branches.map(
        ({ id, fay, max }) => `At ${id}, Fay: ${addressIn(fay)}, and Max: ${addressIn(max)}.`,
      ),
      `${verdictOf(facts, false)}.`,
    ].join(" "),
  Picture,
} satisfies Drawing<Branches>;
