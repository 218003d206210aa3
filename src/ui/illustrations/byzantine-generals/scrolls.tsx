/** The first lieutenant’s signed orders, as scrolls with a seal from each general who handled them. */
import type { Siege } from "../../../protocols/byzantine-generals/siege.ts";
import { At, EDGE, Head, SCENERY, Text, type Drawing, type PictureProps } from "../kit/index.ts";
import { HUES, Seal, Token as Order } from "./parts/Props.tsx";

function Picture({ facts: { commander, lieutenants }, width, height }: PictureProps<Siege>) {
  const votes = lieutenants[0]!.votes.slice(0, 2);
  return (
    <g>
      <rect width={width} height={height} rx={12} style={{ fill: SCENERY.wood }} />
      {votes.map(
        ({ from, plan, isForged = false }, i) =>
          plan && (
            <At
              key={from}
              x={width * (0.26 + 0.48 * i)}
              y={0.53 * height}
              scale={width > 500 ? 1.45 : 1}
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
                  <circle r={21} style={{ fill: SCENERY.sun, stroke: EDGE }} />
                  <Head id={from} size={28} mood="neutral" />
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
