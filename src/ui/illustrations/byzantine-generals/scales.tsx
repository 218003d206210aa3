/** The last lieutenant’s reports fall onto the loyal lieutenants’ scales, which weigh their votes. */
import type { Siege } from "../../../protocols/byzantine-generals/siege.ts";
import {
  along,
  Arrow,
  At,
  Chip,
  Crown,
  Explained,
  SCENERY,
  Scenery,
  useEnvironment,
  type Drawing,
  type PictureProps,
  type Point,
} from "../kit/index.ts";
import { Balance } from "./parts/Balance.tsx";
import { Battle } from "./parts/Battle.tsx";
import { HUES, Officer, Token as Order } from "./parts/Props.tsx";
import { planIn } from "./parts/trips.ts";

function Picture({ facts, width, height, messages }: PictureProps<Siege>) {
  const { commander, lieutenants, about } = facts;
  const { isForChild } = useEnvironment();
  const scale = width > 500 ? 1.5 : 1;
  const liar = lieutenants.at(-1)!;
  const others = lieutenants.slice(0, -1);
  const from: Point = [width / 2, 0.24 * height];
  const isWeighed = about === undefined;
  return (
    <g>
      <Scenery width={width} height={height} rx={12} fill={SCENERY.grass} />
      <Officer
        id={liar.id}
        x={from[0]}
        y={0.14 * height}
        size={56 * scale}
        mood="happy"
        hasHorns={liar.isTraitor}
      />
      <Chip
        x={from[0] + 34 * scale}
        y={0.14 * height}
        anchor="start"
        text={isForChild ? liar.id : `Lieutenant ${liar.id}`}
        hue="bad"
      />
      <At x={0.14 * width} y={0.12 * height} scale={scale}>
        <Officer id={commander.id} size={42} mood="neutral" hasHorns={commander.isTraitor} />
        <Crown y={-24} size={16} />
      </At>
      <Chip
        x={0.14 * width}
        y={0.12 * height + 21 * scale + 12}
        text={commander.id}
        hue={commander.isTraitor ? "bad" : "gray"}
      />
      {scale > 1 && (
        <At x={0.87 * width} y={0.22 * height}>
          <Battle facts={facts} />
        </At>
      )}
      {others.map(({ id, votes, obeys }, i) => {
        const to: Point = [(width * (i + 0.5)) / others.length, (isWeighed ? 0.43 : 0.64) * height];
        const letter = messages.find((one) => one.from === liar.id && one.to === id);
        const [x, y] = along(from, to, 0.25 + 0.75 * (letter?.progress ?? 0));
        return (
          <g key={id}>
            {letter && (
              <Arrow
                from={from}
                to={to}
                hue={HUES[planIn(letter)]}
                isDashed={letter.fate === "flying"}
              />
            )}
            {letter && (!isWeighed || letter.fate === "flying") && (
              <Order plan={planIn(letter)} x={x} y={y} size={(isWeighed ? 23 : 40) * scale} />
            )}
            {isWeighed && (
              <At x={to[0]} y={0.67 * height} scale={scale}>
                <Balance votes={votes} liars={liar.isTraitor ? [liar.id] : []} />
              </At>
            )}
            {isWeighed && (
              <At x={to[0] + 31 * scale} y={0.86 * height} scale={scale}>
                <Explained as="Crowned vote: the order that this lieutenant got">
                  <Order
                    plan={votes.find((vote) => vote.from === commander.id)?.plan ?? null}
                    size={19}
                  />
                  <Crown y={-12} size={13} />
                </Explained>
              </At>
            )}
            <Officer
              id={id}
              x={to[0]}
              y={0.85 * height}
              size={46 * scale}
              mood={obeys === "attack" ? "sad" : obeys ? "worried" : "neutral"}
              hasHorns={false}
            />
            <Chip
              x={to[0]}
              y={0.95 * height}
              text={obeys ? `${scale > 1 ? `${id} ` : ""}${obeys}s` : id}
              hue={obeys ? HUES[obeys] : "gray"}
              look={obeys ? "solid" : "soft"}
            />
          </g>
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
    facts.lieutenants
      .map(
        ({ id, votes }) =>
          `${id} has ${votes.flatMap(({ plan }) => plan ?? []).join(", ") || "no votes"}.`,
      )
      .join(" "),
  Picture,
} satisfies Drawing<Siege>;
