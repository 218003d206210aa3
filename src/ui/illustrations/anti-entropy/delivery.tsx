/** A short picture for comparing two runs: Fay's row in each replica, and whether her old house gets a delivery. */
import type { Shop } from "../../../protocols/anti-entropy/shop.ts";
import {
  Arrow,
  At,
  Chip,
  Link,
  Machine,
  Person,
  SCENERY,
  Scenery,
  Text,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Record } from "./parts/Record.tsx";
import { House } from "./parts/Street.tsx";

const REPLICAS = ["n1", "n2"];
/** The number of customers besides Fay. */
const OTHERS = 15;

function Picture({
  facts: { copies, others, refilled, shippedTo, receiver, cargo },
  width,
  height,
  messages,
}: PictureProps<Shop>) {
  const isWide = width > 500;
  const [box, margin, gap] = isWide ? [170, 16, 124] : [112, 5, 32];
  const street = 2 * (box + margin) + gap;
  const ground = height - 36;
  const middle = (street + width) / 2;
  const hasRow = copies.some((copy) => copy?.value);
  const reach = (receiver === "n1" ? -1 : 1) * (gap / 2 - 4);
  const hasCopied = receiver !== null || refilled > 0;
  const hue = hasRow ? "bad" : "good";
  const isRefilling = others[1]! < OTHERS;
  const copying = messages
    .filter(({ fate, label }) => fate === "flying" && (isRefilling || label.includes("Fay")))
    .map((one) =>
      isRefilling
        ? one
        : { ...one, label: cargo?.value ?? "delete", value: cargo?.value ?? "gone" },
    );
  // A phone's gap is so narrow that the link starts and ends behind the replicas.
  const half = gap / 2 + (isWide ? 0 : 20);
  return (
    <>
      <Scenery width={width} height={height} fill={SCENERY.sky} />
      <rect y={ground} width={width} height={36} style={{ fill: SCENERY.grass }} />
      <Scenery width={street} height={height} fill={SCENERY.wall} />
      {!hasCopied && (
        <Link
          a="n1"
          b="n2"
          from={[street / 2 - half, height / 2 + 16]}
          to={[street / 2 + half, height / 2 + 16]}
          messages={copying}
          hasLabel={isWide}
        />
      )}
      {REPLICAS.map((id, i) => (
        <Machine
          key={id}
          id={id}
          x={margin + box / 2 + i * (box + gap)}
          y={height / 2}
          width={box}
          height={height - 12}
        >
          <At y={-9}>
            <Record
              copy={copies[i] ?? null}
              isHidden={false}
              isZombie={id === receiver}
              width={box - (isWide ? 32 : 10)}
              height={height - 88}
            />
          </At>
          <Chip
            y={height / 2 - 39}
            text={others[i] === 0 ? "Empty disk" : `${others[i]} other rows`}
            hue={others[i] === OTHERS ? "good" : "warning"}
            look={others[i] === OTHERS ? "soft" : "solid"}
            size={13}
          />
        </Machine>
      ))}
      {hasCopied && (
        <At x={street / 2} y={height / 2 + 16}>
          <Arrow from={[-reach, 0]} to={[reach, 0]} hue={hue} width={5} />
          {isWide && (
            <Text
              y={-34}
              text={`${receiver ? "Old row" : `${refilled} rows`}\ncopied`}
              hue={hue}
              size={17}
            />
          )}
        </At>
      )}
      {isWide && shippedTo !== null && (
        <At x={middle + 52} y={ground}>
          <House city={shippedTo} />
        </At>
      )}
      <Person
        id="c1"
        x={middle - (isWide && shippedTo !== null ? 52 : 0)}
        y={ground - (isWide ? 48 : 50)}
        size={isWide ? 96 : 64}
        mood={shippedTo !== null ? "sad" : hasRow || isRefilling ? "worried" : "happy"}
      />
      {(shippedTo !== null || !(hasRow || isRefilling)) && (
        <Chip
          x={middle}
          y={ground + (isWide ? 17 : 6)}
          text={shippedTo === null ? "It stays deleted" : `Shipped to ${shippedTo}`}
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
