/** Two conflicting updates on a balance. It stays level until the second one arrives, and then the winner sinks. */
import type { Weighing } from "../../../protocols/swim/close-ups.ts";
import { Arrow, At, Bubble, Person, Text, type Drawing, type PictureProps } from "../kit/index.ts";
import { Balance } from "./parts/Balance.tsx";
import { Carrier } from "./parts/Carrier.tsx";
import { HUES, STATUS_NAMES } from "./parts/hues.ts";
import { Room } from "./parts/Room.tsx";

function Picture({ facts, width, height, messages }: PictureProps<Weighing>) {
  const [about, from, to] = facts.cast;
  const isWide = width > 500;
  const [size, edge, y] = isWide ? [96, 110, 140] : [54, 62, 100];
  const known = facts.stories[0]!;
  const news = `${STATUS_NAMES[known.status]}, #${known.incarnation}`;
  const endOf = (id: string) =>
    [id === to ? width / 2 + 0.52 * size : width - edge - 0.52 * size, y] as const;
  const letter = messages.find(
    (one) => one.fate === "flying" && [from, to].includes(one.from) && [from, to].includes(one.to),
  );
  const people = [
    { id: about, x: edge, says: known.status === "alive" ? `I’m ${news}` : null },
    { id: to, x: width / 2, says: null },
    { id: from, x: width - edge, says: facts.isCorrected ? "Oh, good!" : `Is ${about} gone?` },
  ];
  return (
    <g>
      <Room width={width} height={height} />
      {people.map(({ id, x, says }) => (
        <At key={x} x={x} y={y}>
          <Person
            id={id}
            size={size}
            mood={id === from && !facts.isCorrected ? "worried" : "happy"}
          />
          <Text y={size / 2 + 12} text={id} size={isWide ? 17 : 13} />
          {says && (
            <Bubble y={-size / 2 - 4} text={says} size={isWide ? 18 : 13} max={isWide ? 170 : 76} />
          )}
        </At>
      ))}
      <Arrow
        from={[edge, y]}
        to={[width / 2, y]}
        gap={0.52 * size}
        hue={HUES[known.status]}
        width={4}
      />
      {letter && (
        <Carrier
          key={letter.id}
          path={{ from: endOf(letter.from), to: endOf(letter.to), bend: 0 }}
          progress={letter.progress}
          hue={HUES[facts.stories[Number(letter.from === from)]!.status]}
        />
      )}
      {facts.isCorrected && (
        <Arrow
          from={[width / 2, y]}
          to={[width - edge, y]}
          gap={0.52 * size}
          hue={HUES[known.status]}
          width={4}
          label={isWide ? news : undefined}
        />
      )}
      <At x={width / 2} y={height - (isWide ? 62 : 48)} scale={isWide ? 1.5 : 1}>
        <Balance {...facts} />
      </At>
    </g>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: ({ facts }) =>
    facts.stories
      .map((one) => `${one.source}: ${STATUS_NAMES[one.status]} #${one.incarnation}.`)
      .join(" "),
  Picture,
} satisfies Drawing<Weighing>;
