/** A client's signed request next to the primary's forgery, and the backups that check the signature. */
import type { Orders } from "../../../protocols/pbft/forgery.ts";
import {
  along,
  Arrow,
  At,
  color,
  EDGE,
  Envelope,
  hueOf,
  Mark,
  Person,
  SCENERY,
  Scenery,
  Text,
  type Drawing,
  type PictureProps,
  type Point,
} from "../kit/index.ts";
import { City } from "./parts/City.tsx";
import { Secret } from "./parts/Secret.tsx";
import { SmallBank } from "./parts/SmallBank.tsx";

const CLIENT = "c1";
/** These are the cities in 6-signed.txt. */
const [ASKED, FORGED] = ["Oslo", "Atlantis"];
const SIGNATURE =
  "M-44 8 C-34 4 -26 -22 -21 -16 C-18 -10 -20 4 -16 8 C-26 -8 -40 0 -20 0 C-6 0 0 -20 -4 -17 C-9 -12 -8 10 -1 7 L4 -2 C2 10 8 9 12 3 C14 -3 21 -3 20 -1 C10 -2 11 14 26 5 C38 -2 30 -6 28 1 C26 11 40 9 48 1";
const SCRAWL = "M-42 8 l10 -22 l5 21 l9 -15 l2 15 l12 -9 l1 10 l13 -14 l3 13 l11 -8 l2 8 l14 -6";

interface SlipProps {
  readonly place: string;
  readonly isForged: boolean;
  readonly isChecked: boolean;
}

/** Draws a request on paper, 164 by 100 units, around the origin. */
function Slip({ place, isForged, isChecked }: SlipProps) {
  return (
    <>
      <path
        d="M-82 -50 H68 L82 -36 V50 H-82 Z M68 -50 V-36 H82"
        strokeWidth={1.4}
        style={{ fill: SCENERY.paper, stroke: EDGE }}
      />
      <At x={-48} y={-13}>
        <City name={place} scale={0.9} />
      </At>
      <Text x={20} y={-27} text={`Ship to\n${place}`} hue={hueOf(place)} size={15} />
      <path
        d={isForged ? SCRAWL : SIGNATURE}
        transform="translate(-6 17)"
        fill="none"
        strokeWidth={2}
        strokeLinecap="round"
        strokeLinejoin="round"
        style={{ stroke: color(isForged ? "bad" : "blue") }}
      />
      <path d="M-62 29 H62" style={{ stroke: EDGE }} />
      <Text y={39} text={CLIENT} size={13} weight={500} />
      {isChecked && <Mark kind={isForged ? "cross" : "check"} x={62} y={12} size={24} />}
    </>
  );
}

function Picture({ facts: { banks, rejectedBy }, width, height, messages }: PictureProps<Orders>) {
  const [primary, ...backups] = banks;
  const scale = width > 500 ? 1.4 : 1;
  const [left, right, middle] = [0.26 * width, 0.74 * width, 0.39 * height];
  const size = 80 * scale;
  const roof = height - size / 2 - 14;
  const below = (x: number): Point => [x, middle + 52 * scale];
  const doors = new Map(
    backups.map(({ id }, i): [string, Point] => [
      id,
      [(width * (i + 0.5)) / backups.length, roof - 0.32 * size],
    ]),
  );
  const proposals = messages.filter(
    ({ from, to, label }) => from === primary!.id && doors.has(to) && label.includes(FORGED),
  );
  const requests = messages.filter(
    ({ from, to, fate }) => from === CLIENT && doors.has(to) && fate === "flying",
  );
  const isChecked = rejectedBy.length > 0;
  return (
    <g>
      <Scenery width={width} height={height} rx={12} fill={SCENERY.grass} />
      <Scenery width={width} height={middle} rx={12} fill={SCENERY.sky} />
      <Person id={CLIENT} x={left} y={middle - 80 * scale} size={62 * scale} mood="neutral" />
      <At x={right} y={middle - 91 * scale}>
        <SmallBank bank={primary!} width={70 * scale}>
          {scale > 1 && primary!.isLiar && <Secret y={0} size={33 * scale} />}
        </SmallBank>
      </At>
      <At x={left} y={middle} scale={scale}>
        <Slip place={ASKED} isForged={false} isChecked={isChecked} />
      </At>
      {(proposals.length > 0 || isChecked) && (
        <At x={right} y={middle} scale={scale}>
          <Slip place={FORGED} isForged isChecked={isChecked} />
        </At>
      )}
      {[...requests, ...proposals].map(({ id, from, to, fate, progress }) => {
        const [start, end] = [below(from === CLIENT ? left : right), doors.get(to)!];
        const [x, y] = along(start, end, 0.15 + 0.6 * progress);
        const hue = hueOf(from === CLIENT ? ASKED : FORGED);
        return (
          <g key={id}>
            <Arrow from={start} to={end} hue={hue} gap={5} isDashed={fate !== "arrived"} />
            <Envelope x={x} y={y} hue={hue} size={20 * scale} />
          </g>
        );
      })}
      {backups.map((bank) => (
        <At key={bank.id} x={doors.get(bank.id)![0]} y={roof}>
          <SmallBank bank={bank} width={size}>
            {rejectedBy.includes(bank.id) && (
              <Text text={"Forged!\nNo vote."} hue="bad" size={13 * scale} />
            )}
          </SmallBank>
        </At>
      ))}
    </g>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: ({ facts: { rejectedBy } }) =>
    [
      `${CLIENT} signed a request for ${ASKED}.`,
      ...rejectedBy.map((id) => `${id} rejects the forged request for ${FORGED}.`),
    ].join(" "),
  Picture,
} satisfies Drawing<Orders>;
