/** What really happened to the first primary, beside the little that the operator can see. */
import type { Albums } from "../../../lessons/primary-backup/illustrations.ts";
import {
  Arrow,
  At,
  Chip,
  color,
  SCENERY,
  Scenery,
  Text,
  tint,
  useEnvironment,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Book } from "./parts/Book.tsx";
import { Operator } from "./parts/People.tsx";
import { Pings } from "./parts/Watch.tsx";

/** The operator can't see anything to the left of `curtain`. */
const WIDE = {
  book: { width: 250, height: 84 },
  curtain: 400,
  cut: 340,
  desk: 640,
  person: 96,
  size: 17,
};
const NARROW = {
  book: { width: 130, height: 62 },
  curtain: 186,
  cut: 168,
  desk: 324,
  person: 64,
  size: 13,
};

function Picture({ facts: { albums, watch }, width, height, time }: PictureProps<Albums>) {
  const isCut = useEnvironment().isCut("op", "n1");
  const isWide = width > 500;
  const { book, curtain, cut, desk, person, size } = isWide ? WIDE : NARROW;
  const y = 0.56 * height;
  const wire = y + 0.3 * person;
  return (
    <>
      <Scenery width={width} height={height} rx={12} fill={SCENERY.wall} />
      <path
        d={`M${curtain} 0 H12 Q0 0 0 12 V${height - 12} q0 12 12 12 H${curtain} Z`}
        style={{ fill: SCENERY.night }}
      />
      <Text x={curtain / 2} y={18} text="Hidden from the operator" size={size} />
      <Text x={(curtain + width) / 2} y={18} text="What it sees" size={size} />
      {isCut && (
        <g strokeLinecap="butt">
          <path
            d={`M${cut} 36 V${height}`}
            strokeWidth={1.4 * size}
            style={{ stroke: tint("bad", 0.25) }}
          />
          <path
            d={`M${cut} 36 V${height}`}
            strokeWidth={3}
            strokeDasharray="9 6"
            style={{ stroke: color("bad") }}
          />
          <Chip
            x={isWide ? cut : cut - 24}
            y={isWide ? 60 : 46}
            text="partition"
            hue="bad"
            look="solid"
            size={size}
          />
        </g>
      )}
      <At x={isWide ? 28 : 16} y={y + 6}>
        <Book album={albums[0]!} {...book} epochs="none" cover={null} />
      </At>
      {watch?.pings.at(-1) === false && (
        <>
          <Arrow
            from={[desk - person - 4, wire]}
            to={[isCut ? cut : book.width + (isWide ? 42 : 28), wire]}
            hue="blue"

            isLost
          />
          <Chip x={(curtain + desk - person) / 2} y={wire} text="Ping" hue="blue" size={13} />
        </>
      )}
      <At x={desk} y={y - 6}>
        <Operator size={person} time={time} />
        {watch && <Pings watch={watch} size={person} hasGuess />}
      </At>
    </>
  );
}

export default {
  sizes: [
    [720, 190],
    [360, 170],
  ],
  describe: ({ facts: { albums, watch } }) =>
    `n1 is ${albums[0]!.isDown ? "down" : "running"}. Unanswered pings: ${watch?.pings.filter((isAnswered) => !isAnswered).length ?? 0}.`,
  Picture,
} satisfies Drawing<Albums>;
