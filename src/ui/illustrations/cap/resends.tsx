/** The town with every link between its replicas, and the resends that each replica still owes. */
import type { Town } from "../../../protocols/replicated-store/pictures.ts";
import {
  At,
  Chip,
  FAINT,
  hueOf,
  Link,
  Person,
  SCENERY,
  Speech,
  useEnvironment,
  type Drawing,
  type PictureProps,
  type Point,
} from "../kit/index.ts";
import { Mail } from "./parts/Mail.tsx";
import { placesIn } from "./parts/Network.tsx";
import { Replica } from "./parts/Replica.tsx";
import { Stakes } from "./parts/Stakes.tsx";
import town, { Friends, Mode } from "./town.tsx";

/** On a phone, the links need the whole picture, so it leaves out Bob and the places. */
const NARROW: Readonly<Record<string, Point>> = {
  n1: [46, 162],
  n2: [96, 294],
  n3: [185, 92],
  n4: [274, 294],
  n5: [324, 162],
  c1: [108, 30],
};
const STAKES = 112;

function Picture({ facts, width, height, messages }: PictureProps<Town>) {
  const { nodeOf, isCutEitherWay } = useEnvironment();
  const isWide = width > 500;
  const floor = isWide ? height - STAKES - 6 : height;
  const copies = facts.copies.slice(0, 5);
  const ids = copies.map(({ id }) => id);
  const at = (id: string): Point => (!isWide && NARROW[id]) || placesIn(facts, width, floor)(id);
  const links = ids.flatMap((a, i) => ids.slice(i + 1).map((b) => [a, b] as const));
  const shown = messages.filter(({ label }) => !/^ack/i.test(label));
  const deliveries = shown
    .filter(({ fate, value, from, to }) => fate === "arrived" && value && !isCutEitherWay(from, to))
    .filter(
      ({ to, value }) =>
        to === "c1" || copies.some((one) => one.id === to && one.values.includes(value!)),
    )
    .map(({ from, to, value }) => [from + to, { from, to, hue: hueOf(value!) }] as const);
  // Alice wrote to A, and she reads from B.
  const lines = [["c1", "n1"], ["c1", "n2"], ...(isWide ? [["c2", "n5"]] : []), ...links];
  return (
    <>
      <rect width={width} height={floor} rx={12} style={{ fill: SCENERY.paper }} />
      <path
        d={lines
          .filter(([a, b]) => !isCutEitherWay(a!, b!))
          .map(([a, b]) => `M${at(a!).join(" ")} L${at(b!).join(" ")}`)
          .join(" ")}
        strokeWidth={3}
        style={{ stroke: FAINT }}
      />
      <Mail
        messages={shown.filter(({ fate }) => fate === "flying")}
        deliveries={[...new Map(deliveries).values()]}
        at={at}
        cracks={[]}
        isWide={isWide}
      />
      {links.map(([a, b]) => (
        <Link key={a + b} a={a} b={b} from={at(a)} to={at(b)} isBare />
      ))}
      {copies.map((copy) => {
        const caption = nodeOf(copy.id)?.view.caption;
        return (
          <At key={copy.id} x={at(copy.id)[0]} y={at(copy.id)[1]}>
            <Replica copy={copy} isWide={isWide} isHidden={false} hasVersion={false} />
            {caption?.startsWith("no reply") && (
              <Chip
                y={isWide ? -58 : -52}
                text={isWide ? caption : caption.replace(": ", ":\n")}
                hue="warning"
                size={13}
              />
            )}
          </At>
        );
      })}
      {isWide ? (
        <>
          <Friends facts={facts} width={width} height={floor} deciding={null} />
          <Mode facts={facts} isWide />
          <At y={height - STAKES}>
            <Stakes facts={facts} width={width} height={STAKES} deciding={null} />
          </At>
        </>
      ) : (
        <At x={at("c1")[0]} y={at("c1")[1]}>
          <Person id="c1" size={46} />
          <Speech id="c1" x={19} y={-4} side="right" max={180} size={13} />
        </At>
      )}
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: (props) => town.describe(props),
  Picture,
} satisfies Drawing<Town>;
