/** A client who sorts the banks' replies into one pile for each city. */
import type { Answers } from "../../../protocols/pbft/close-ups.ts";
import {
  along,
  Arrow,
  At,
  Chip,
  Envelope,
  Head,
  hueOf,
  Mark,
  Panel,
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
import { City } from "./parts/City.tsx";
import { Secret } from "./parts/Secret.tsx";
import { SmallBank } from "./parts/SmallBank.tsx";

const WIDE = { bank: 124, roof: 66, pile: 236, top: 236, person: 104, font: 19 };
const NARROW = { bank: 80, roof: 46, pile: 122, top: 164, person: 62, font: 13 };

interface PileProps {
  readonly place: string;
  readonly senders: readonly string[];
  readonly believed: string | null;
  readonly width: number;
  readonly height: number;
  readonly font: number;
}

/** Draws the replies that name one city. The origin is the middle of the pile's upper edge. */
function Pile({ place, senders, believed, width, height, font }: PileProps) {
  const { isForChild } = useEnvironment();
  const count = senders.length;
  const room = Math.min(0.36 * width, (width - 8) / Math.max(1, count));
  const isBelieved = believed === place;
  const tally = count === 0 ? "None yet" : count === 1 ? "Only one" : `${count} match`;
  return (
    <>
      <Panel
        x={-width / 2}
        y={0}
        {...{ width, height }}
        hue={hueOf(place)}
        isDashed={!isBelieved}
      />
      <At x={-0.27 * width} y={0.3 * height}>
        <City name={place} scale={width / 150} />
      </At>
      <Text x={0.18 * width} y={0.2 * height} text={place} hue={hueOf(place)} size={1.2 * font} />
      {senders.map((id, i) => (
        <At key={id} x={room * (i - (count - 1) / 2)} y={0.48 * height}>
          <Envelope hue={hueOf(place)} size={0.72 * room} />
          {isForChild ? (
            <Head id={id} y={0.2 * height} size={1.6 * font} />
          ) : (
            <Text y={0.19 * height} text={id} size={font} />
          )}
        </At>
      ))}
      <Chip
        y={0.87 * height}
        text={tally}
        hue={isBelieved ? "good" : "gray"}
        look={isBelieved ? "solid" : "soft"}
        size={font}
      />
      {believed !== null && (
        <Mark kind={isBelieved ? "check" : "cross"} x={width / 2 - 12} y={2} size={1.7 * font} />
      )}
    </>
  );
}

function Picture({ facts, width, height, messages }: PictureProps<Answers>) {
  const { client, banks, replies, believed } = facts;
  const { bank: size, roof, pile, top, person, font } = width > 500 ? WIDE : NARROW;
  const xOf = (i: number) => (width * (i + 0.5)) / banks.length;
  const doors = new Map<string, Point>([
    ...banks.map(({ id }, i) => [id, [xOf(i), roof + size / 2 + 10]] as const),
    [client, [width / 2, top]],
  ]);
  const truth = banks.find(({ isLiar, gold }) => !isLiar && gold !== null)?.gold;
  const places = [truth, replies.find(({ place }) => place !== truth)?.place];
  const flying = messages.filter(
    ({ fate, from, to }) => fate === "flying" && doors.has(from) && doors.has(to),
  );
  return (
    <g>
      <Scenery width={width} height={height} rx={12} fill={SCENERY.grass} />
      <Scenery width={width} height={roof + 0.4 * size} rx={12} fill={SCENERY.sky} />
      {banks.map((bank, i) => (
        <At key={bank.id} x={xOf(i)} y={roof}>
          <SmallBank bank={bank} width={size}>
            {bank.isLiar ? (
              <Secret y={0} size={0.46 * size} />
            ) : (
              bank.gold !== null && (
                <Chip text={`#1 ${bank.gold}`} hue={hueOf(bank.gold)} look="solid" size={font} />
              )
            )}
          </SmallBank>
        </At>
      ))}
      {replies.map(({ from, place }) => (
        <Arrow
          key={from}
          from={doors.get(from)!}
          to={doors.get(client)!}
          hue={hueOf(place)}
          width={3}
          gap={10}
        />
      ))}
      {flying.map(({ id, from, to, progress }) => {
        const [start, end] = [doors.get(from)!, doors.get(to)!];
        const isVote = from !== client && to !== client;
        const [x, y] = along(start, end, 0.1 + 0.75 * progress);
        // The votes between the banks swing out below the street.
        const dip = isVote ? 10 + 0.2 * size * Math.sin(Math.PI * progress) : 0;
        return (
          <g key={id}>
            {!isVote && <Arrow from={start} to={end} hue="gray" width={1.5} gap={10} isDashed />}
            <Envelope x={x} y={y + dip} hue="gray" size={(isVote ? 0.9 : 1.5) * font} />
          </g>
        );
      })}
      {places.map(
        (place, i) =>
          place && (
            <At key={place} x={i === 0 ? 8 + pile / 2 : width - 8 - pile / 2} y={top}>
              <Pile
                {...{ place, believed, font }}
                senders={replies.filter((one) => one.place === place).map(({ from }) => from)}
                width={pile}
                height={height - top - 10}
              />
            </At>
          ),
      )}
      <Person id={client} x={width / 2} y={top + 8 + person / 2} size={person} />
      <Speech
        id={client}
        x={width / 2}
        y={top + 14 + person}
        side="below"
        max={width - 2 * pile - 40}
        size={font}
      />
    </g>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: ({ facts: { client, replies, believed } }) =>
    [
      ...replies.map(({ from, place }) => `${from} says ${place}.`),
      believed === null ? `${client} is waiting.` : `${client} believes ${believed}.`,
    ].join(" "),
  Picture,
} satisfies Drawing<Answers>;
