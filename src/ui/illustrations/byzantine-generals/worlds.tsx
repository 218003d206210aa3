/** The three-generals proof. This run is in the middle, and each side is a what-if that one lieutenant can't rule out. */
import type { Plan } from "../../../protocols/byzantine-generals/messages.ts";
import type { Worlds } from "../../../protocols/byzantine-generals/siege.ts";
import {
  along,
  Arrow,
  At,
  Chip,
  color,
  Crown,
  Panel,
  Text,
  tint,
  useEnvironment,
  type Drawing,
  type PictureProps,
  type Point,
} from "../kit/index.ts";
import { HUES, Officer, Token } from "./parts/Props.tsx";

const WIDE = { top: 86, low: 270, person: 62, token: 28, spread: 76, floor: 370, size: 16 };
const NARROW = { top: 72, low: 180, person: 34, token: 18, spread: 38, floor: 250, size: 13 };

interface WorldProps {
  readonly ids: readonly string[];
  readonly liar: string;
  /** What each lieutenant is told, and what each reports. */
  readonly orders: readonly Plan[];
  readonly reports: readonly Plan[];
  /** The lieutenants whose decisions the proof has fixed so far. */
  readonly decided: readonly string[];
  /** The lieutenant whose messages the proof is comparing. All other messages fade. */
  readonly listener: string;
  readonly layout: typeof WIDE;
}

function World({ ids, liar, orders, reports, decided, listener, layout }: WorldProps) {
  const { top, low, person, token, spread, size } = layout;
  const places: Point[] = [
    [-spread, low],
    [spread, low],
    [0, top],
  ];
  return (
    <g>
      {[0, 1].map((i) => {
        const [own, other] = [places[i]!, places[1 - i]!];
        const legs = [
          { from: places[2]!, to: own, plan: orders[i]!, bend: 0 },
          { from: own, to: other, plan: reports[i]!, bend: 0.62 * token },
        ];
        return (
          <g key={i}>
            {legs.map(({ plan, ...leg }, k) => {
              const [x, y] = along(leg.from, leg.to, 0.5, leg.bend);
              const isHeard = ids[k === 0 ? i : 1 - i] === listener;
              return (
                <g key={k} opacity={isHeard ? 1 : 0.4}>
                  <Arrow
                    {...leg}
                    gap={(k === 0 ? 0.78 : 0.45) * person}
                    hue={HUES[plan]}
                    width={isHeard ? token / 7 : 1.5}
                  />
                  <Token x={x} y={y} plan={plan} size={(isHeard ? 1.15 : 0.8) * token} />
                </g>
              );
            })}
            <Text
              x={(spread > 50 ? 1 : 0.85) * own[0]}
              y={low + person / 2 + 16}
              text={ids[i]!}
              size={size}
            />
            {ids[i] !== liar && decided.includes(ids[i]!) && (
              <Chip
                x={(spread > 50 ? 1 : liar === ids[2] ? 0.85 : 0.6) * own[0]}
                y={low + person / 2 + 38}
                text={orders[i]!}
                hue={HUES[orders[i]!]}
                look="solid"
                size={size}
              />
            )}
          </g>
        );
      })}
      {ids.map((id, i) => (
        <Officer
          key={id}
          id={id}
          x={places[i]![0]}
          y={places[i]![1]}
          size={person}
          hasHorns={id === liar}
          mood={id !== liar && liar === ids[2] && decided.length > 1 ? "sad" : "neutral"}
        />
      ))}
      <Crown y={top - 0.56 * person} size={0.36 * person} />
    </g>
  );
}

function Picture({
  facts: { commander, lieutenants, count },
  width,
  height,
}: PictureProps<Worlds>) {
  const { isForChild } = useEnvironment();
  const [left, right] = lieutenants;
  const [a, b] = [left?.votes[0]?.plan, right?.votes[1]?.plan];
  if (!left || !right || !a || !b)
    return <Text x={width / 2} y={height / 2} text="No orders yet" />;
  const base = width > 500 ? WIDE : NARROW;
  const layout = { ...base, spread: (3 / count) * base.spread };
  const decided = isForChild ? [] : [left.id, right.id].slice(0, count - 1);
  const { floor, size } = layout;
  const column = width / count;
  const worlds = [
    { liar: right.id, orders: [a, a] },
    { liar: commander.id, orders: [a, b] },
    { liar: left.id, orders: [b, b] },
  ];
  return (
    <g>
      {worlds.slice(0, count).map((world, i) => (
        <At key={i} x={column * (i + 0.5)}>
          <Panel
            x={2 - column / 2}
            y={4}
            width={column - 4}
            height={floor - 2}
            hue={i === 1 && decided.length > 1 ? "bad" : "lime"}
          />
          <Text y={22} text={`${world.liar} lies`} size={size} />
          <World
            {...world}
            ids={[left.id, right.id, commander.id]}
            reports={[a, b]}
            decided={decided}
            listener={count > 2 && i > 0 ? right.id : left.id}
            layout={layout}
          />
        </At>
      ))}
      {(
        [
          [left.id, a, 0.5, 1.5],
          [right.id, b, 2.5, 1.5],
        ] as const
      )
        .slice(0, count - 1)
        .map(([id, plan, from, to], i) => {
          const shift = (i === 0 ? -1 : 1) * layout.spread;
          const room = width / (count - 1);
          return (
            <g key={id}>
              <path
                d={`M${from * column + shift} ${floor + 4} v16 H${to * column + shift} v-16`}
                strokeWidth={3}
                style={{ fill: "none", stroke: color(HUES[plan]) }}
              />
              <rect
                x={i * room + 4}
                y={floor + 28}
                width={room - 8}
                height={46}
                rx={8}
                style={{ fill: tint(HUES[plan]) }}
              />
              <Text
                x={(i + 0.5) * room}
                y={floor + 51}
                text={
                  isForChild
                    ? `${id} hears the same thing!`
                    : `Same votes, so ${id}\n${plan}s in both worlds`
                }
                size={size}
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
    facts.count === 2
      ? "The first lieutenant hears the same whether the other one lies or the commander does."
      : "Each lieutenant hears the same as in a world where the other one lies, so each must obey the order that it got.",
  Picture,
} satisfies Drawing<Worlds>;
