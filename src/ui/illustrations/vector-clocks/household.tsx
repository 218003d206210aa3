/** Six roommates stand under a close-up of a message whose timestamp has an entry for each of them. */
import type { Household } from "../../../protocols/vector-clocks/household.ts";
import {
  Arrow,
  At,
  Chip,
  Envelope,
  Head,
  Panel,
  Person,
  SCENERY,
  Scenery,
  Text,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { formatVector, hueFor, Stamp } from "./parts/Vectors.tsx";

type Props = PictureProps<Household>;

/** Where the floor is, a person's size, and the size of an entry in the close-up. */
const WIDE = { floor: 408, size: 100, entry: 66 };
const NARROW = { floor: 280, size: 48, entry: 40 };

const layoutOf = ({ width }: Props) => (width > 500 ? WIDE : NARROW);

const xOf = ({ facts: { people }, width }: Props, id: string) =>
  (width * (people.findIndex((one) => one.id === id) + 0.5)) / people.length;

/** Draws the message on its way, and its timestamp with a face above each entry. */
function Message(props: Props) {
  const { facts, width, messages } = props;
  const { floor, size, entry } = layoutOf(props);
  const flight = messages.find(({ id }) => id === facts.letter?.id);
  if (!facts.letter || !flight) return null;
  const { from, to, progress } = flight;
  const [start, end, y] = [xOf(props, from), xOf(props, to), floor - size - 26];
  const x = start + progress * (end - start);
  const half = 3.6 * entry;
  const bottom = 16 + 3.2 * entry;
  return (
    <>
      <path
        d={`M${x} ${y} L${width / 2 - half + 4} ${bottom} h${2 * half - 8} Z`}
        style={{ fill: SCENERY.sun, opacity: 0.55 }}
      />
      <Arrow from={[start, y]} to={[end, y]} hue={hueFor(from)} isDashed />
      <Envelope x={x} y={y} hue={hueFor(from)} size={0.5 * size} />
      <At x={width / 2} y={16}>
        <Panel x={-half} y={0} width={2 * half} height={bottom - 16} />
        <Text y={0.42 * entry} text={`The timestamp from ${from} to ${to}`} size={0.36 * entry} />
        {facts.people.map(({ id }, i, { length }) => (
          <Head
            key={id}
            id={id}
            look={i}
            mood="neutral"
            x={(i - (length - 1) / 2) * entry}
            y={1.25 * entry}
            size={0.7 * entry}
          />
        ))}
        <At y={2.35 * entry}>
          <Stamp vector={facts.letter.vector} cell={entry} />
        </At>
      </At>
    </>
  );
}

function Picture(props: Props) {
  const { facts, width, height } = props;
  const { floor, size } = layoutOf(props);
  return (
    <>
      <Scenery width={width} height={height} fill={SCENERY.wall} />
      <Scenery y={floor} width={width} height={height - floor} fill={SCENERY.sand} />
      {facts.people.map(({ id }, i) => (
        <At key={id} x={xOf(props, id)} y={floor}>
          <Person id={id} look={i} y={-size / 2} size={size} shirt={hueFor(id)} mood="neutral" />
          <Chip y={16} text={id} hue={hueFor(id)} look="solid" size={13} />
        </At>
      ))}
      <Message {...props} />
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: ({ facts: { people, letter } }) =>
    `There are ${people.length} friends.${letter ? ` A message carries ${formatVector(letter.vector)}.` : ""}`,
  Picture,
} satisfies Drawing<Household>;
