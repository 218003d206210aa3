/** A short picture for comparing two runs: Fay's row in each replica, and whether her old house gets a delivery. */
import type { Shop } from "../../../protocols/anti-entropy/shop.ts";
import {
  At,
  Chip,
  Machine,
  Person,
  SCENERY,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Record } from "./parts/Record.tsx";
import { House } from "./parts/Street.tsx";

const REPLICAS = ["n1", "n2"];

function Picture({ facts: { copies, shippedTo }, width, height }: PictureProps<Shop>) {
  const isWide = width > 500;
  const [box, gap] = isWide ? [190, 18] : [116, 6];
  const street = 2 * (box + gap) + (isWide ? gap : 4);
  const ground = height - 36;
  const middle = (street + width) / 2;
  const hasRow = copies.some((copy) => copy?.value);
  return (
    <>
      <rect width={width} height={height} style={{ fill: SCENERY.sky }} />
      <rect y={ground} width={width} height={36} style={{ fill: SCENERY.grass }} />
      <rect width={street} height={height} style={{ fill: SCENERY.wall }} />
      {REPLICAS.map((id, i) => (
        <Machine
          key={id}
          id={id}
          x={gap + box / 2 + i * (box + gap)}
          y={height / 2 + 4}
          width={box}
          height={height - 26}
        >
          <Record
            copy={copies[i] ?? null}
            isHidden={false}
            isZombie={copies.every((copy) => copy?.value)}
            width={box - (isWide ? 52 : 12)}
            height={height - 72}
          />
        </Machine>
      ))}
      {isWide && shippedTo !== null && (
        <At x={middle + 62} y={ground}>
          <House city={shippedTo} />
        </At>
      )}
      <Person
        id="c1"
        x={middle - (isWide && shippedTo !== null ? 52 : 0)}
        y={ground - (isWide ? 48 : 50)}
        size={isWide ? 96 : 64}
        mood={shippedTo !== null ? "sad" : hasRow ? "worried" : "happy"}
      />
      {(shippedTo !== null || !hasRow) && (
        <Chip
          x={middle}
          y={ground + (isWide ? 17 : 6)}
          text={shippedTo === null ? "Nothing is sent" : `Sent to ${shippedTo}`}
          hue={shippedTo === null ? "good" : "bad"}
          look="solid"
          size={isWide ? 17 : 13}
          max={width - street - 24}
        />
      )}
    </>
  );
}

export default {
  sizes: [
    [720, 190],
    [360, 170],
  ],
  describe: ({ facts: { copies, shippedTo } }) =>
    `${copies.filter((copy) => copy?.value).length} of the 2 replicas have Fay’s old address. ` +
    (shippedTo === null ? "Nothing is sent there." : `Her order goes to ${shippedTo}.`),
  Picture,
} satisfies Drawing<Shop>;
