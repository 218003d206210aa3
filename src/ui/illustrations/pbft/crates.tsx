/** The checkpoints that a latecomer is offered, as crates whose digests it compares with the signed one. */
import type { Transfer } from "../../../protocols/pbft/transfer.ts";
import {
  At,
  Chip,
  Clickable,
  color,
  EDGE,
  Explained,
  hueOf,
  Mark,
  SCENERY,
  Scenery,
  SURFACE,
  Text,
  Token,
  useEnvironment,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Seabed } from "./parts/Atlantis.tsx";
import { Ticket, Truck } from "./parts/Building.tsx";
import { City } from "./parts/City.tsx";

/** Draws a digest's low 16 bits as a grid. */
function Digest({ value }: { readonly value: number }) {
  return (
    <Explained as="Digest: a short fingerprint that anyone can compute from a state">
      <rect x={-25} y={-25} width={50} height={50} rx={4} style={{ fill: SURFACE, stroke: EDGE }} />
      {Array.from(
        { length: 16 },
        (_, bit) =>
          ((value >> bit) & 1) === 1 && (
            <rect
              key={bit}
              x={11 * (bit % 4) - 22}
              y={11 * (bit >> 2) - 22}
              width={11}
              height={11}
              style={{ fill: color("ink") }}
            />
          ),
      )}
    </Explained>
  );
}

function Picture({ facts: { id, offers, signed, gold }, width, height }: PictureProps<Transfer>) {
  const { nameOf } = useEnvironment();
  const scale = width > 500 ? 1.4 : 1;
  const isSunk = gold === "Atlantis";
  const labels = offers.map(({ from }) => `${nameOf(from)}’s crate`);
  return (
    <g>
      <Scenery width={width} height={height} rx={12} fill={SCENERY.wall} />
      <Scenery
        y={0.54 * height}
        width={width}
        height={0.46 * height}
        rx={12}
        fill={isSunk ? SCENERY.water : SCENERY.grass}
      />
      {offers.map(({ from, place, digest }, i) => (
        <At key={from} x={(width * (i + 0.5)) / offers.length} y={0.26 * height} scale={scale}>
          <Text y={-62} text={`From ${from}`} />
          <Clickable
            subject={{ type: "choice", label: labels[i]! }}
            x={-54}
            y={-48}
            width={108}
            height={96}
          >
            <path
              d="M-47 -41 H47 V41 H-47 Z M-38 -41 V41 M38 -41 V41 M-38 -32 H38 M-38 32 H38"
              strokeWidth={1.6}
              style={{ fill: SCENERY.wood, stroke: EDGE }}
            />
            <Digest value={digest} />
          </Clickable>
          {gold !== null && (
            <>
              <Mark kind={digest === signed?.digest ? "check" : "cross"} x={44} y={-38} size={24} />
              <Chip
                y={64}
                text={place}
                hue={hueOf(place)}
                look={place === gold ? "solid" : digest === signed?.digest ? "soft" : "gone"}
              />
            </>
          )}
        </At>
      ))}
      {signed && offers.length > 0 && (
        <At x={0.18 * width} y={0.77 * height} scale={scale}>
          <Ticket width={108} height={112} />
          <At y={-20}>
            <Digest value={signed.digest} />
          </At>
          <Text y={30} text={`Signed by\n${signed.signers} banks`} />
        </At>
      )}
      {gold !== null && (
        <At x={0.84 * width} y={0.92 * height} scale={0.7 * scale}>
          {isSunk ? <Seabed /> : <City name={gold} scale={3} />}
        </At>
      )}
      {gold !== null && !isSunk && (
        <Text x={0.84 * width} y={0.96 * height} text={gold} size={14 * scale} />
      )}
      <Text x={0.53 * width} y={0.94 * height} text={`${id}’s gold`} size={14 * scale} />
      <At x={(gold === null ? 0.53 : 0.56) * width} y={0.82 * height} rotate={isSunk ? 20 : 0}>
        <Token
          choices={labels}
          x={-52 * scale}
          y={-58 * scale}
          width={104 * scale}
          height={68 * scale}
        >
          <At scale={1.5 * scale}>
            <Truck hue={gold === null ? "gray" : hueOf(gold)} />
          </At>
        </Token>
      </At>
    </g>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: ({ facts: { offers, signed, gold } }) =>
    [
      ...offers.map(({ from, digest }) => `${from}’s crate has digest ${digest & 0xffff}.`),
      signed ? `The signed digest is ${signed.digest & 0xffff}.` : "Nothing is signed.",
      gold === null ? "The gold hasn’t moved." : `The gold is in ${gold}.`,
    ].join(" "),
  Picture,
} satisfies Drawing<Transfer>;
