/** The first lieutenant’s signed orders, as scrolls with a seal from each general who handled them. */
import type { Siege } from "../../../protocols/byzantine-generals/siege.ts";
import {
  At,
  Bubble,
  Chip,
  Crown,
  EDGE,
  SCENERY,
  Scenery,
  Text,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { HUES, Officer, Seal, SecondSeal, Token as Order } from "./parts/Props.tsx";

function Picture({ facts: { commander, lieutenants }, width, height }: PictureProps<Siege>) {
  const reader = lieutenants[0]!;
  const votes = reader.votes.slice(0, 2);
  const isWide = width > 500;
  const hasProof =
    new Set(votes.flatMap(({ plan, isForged }) => (plan && !isForged ? plan : []))).size > 1;
  return (
    <g>
      <Scenery width={width} height={height} rx={12} fill={SCENERY.sky} />
      <Scenery y={0.3 * height} width={width} height={0.7 * height} rx={12} fill={SCENERY.grass} />
      {isWide && (
        <At x={width / 2}>
          <Officer
            id={commander.id}
            y={116}
            size={90}
            hasHorns={commander.isTraitor}
            mood={hasProof ? "worried" : "neutral"}
          />
          <Crown y={66} size={32} />
          <Chip y={176} text={commander.id} hue={commander.isTraitor ? "bad" : "gray"} />
          <Officer
            id={reader.id}
            y={344}
            size={124}
            hasHorns={reader.isTraitor}
            mood={hasProof ? "happy" : "neutral"}
          />
          <Chip y={422} text={reader.id} />
          {hasProof && <Bubble y={276} text={"Your seal is\non both!"} size={20} />}
        </At>
      )}
      {votes.map(
        ({ from, plan, isForged = false }, i) =>
          plan && (
            <At
              key={from}
              x={width * (isWide ? 0.2 + 0.6 * i : 0.26 + 0.48 * i)}
              y={0.53 * height}
              scale={isWide ? 1.45 : 1}
            >
              <Text y={-140} text={`Round ${i + 1}`} size={16} />
              <g strokeWidth={1.5} style={{ fill: SCENERY.paper, stroke: EDGE }}>
                <rect x={-76} y={-114} width={152} height={230} />
                {[-122, 110].map((y) => (
                  <rect
                    key={y}
                    x={-83}
                    y={y}
                    width={166}
                    height={15}
                    rx={7}
                    style={{ fill: SCENERY.sand }}
                  />
                ))}
              </g>
              <Order plan={plan} y={-68} size={54} />
              <Text y={-20} text={plan} hue={HUES[plan]} size={24} isStruck={isForged} />
              <Seal isBroken={isForged} x={-46} y={28} size={44} />
              <Text
                x={-19}
                y={28}
                anchor="start"
                text={isForged ? "forged!" : commander.id}
                hue={isForged ? "bad" : undefined}
              />
              {from !== commander.id && (
                <At x={-46} y={78}>
                  <SecondSeal id={from} size={42} />
                  <Text x={27} anchor="start" text={from} />
                </At>
              )}
            </At>
          ),
      )}
    </g>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: ({ facts }) =>
    facts.lieutenants[0]!.votes.map(
      ({ from, plan, isForged }) =>
        `From ${from}: ${plan ?? "nothing"}${isForged ? ", forged" : ""}.`,
    ).join(" ") || "No order has arrived.",
  Picture,
} satisfies Drawing<Siege>;
