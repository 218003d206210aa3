/** The notice board next to the ring, 184 units wide from the origin. */
import type { Track } from "../../../../protocols/leader-election/pictures.ts";
import { Arrow, At, color, Crown, Emblem, Envelope, Panel, Text } from "../../kit/index.ts";
import { hueOfRank, rankIn } from "./members.ts";

const WIDTH = 184;

/** Lists the ring's rules that this election has used so far, and highlights the one that was just applied. */
export function Rules({ facts: { trips, compared } }: { readonly facts: Track }) {
  const all = Object.values(trips);
  const latest = compared && Math.sign(rankIn(compared[0]) - rankIn(compared[1]));
  const rules = [
    {
      isUsed: all.some(({ fate }) => fate === "discarded"),
      icon: <Emblem name="wastebasket" size={26} />,
      text: "Lower ID: discard it.\nSend mine, unless\nI’ve already sent one.",
      height: 68,
      order: -1,
    },
    {
      isUsed: all.some(({ hops }) => hops > 1),
      icon: <Arrow from={[-11, 0]} to={[12, 0]} hue="blue" width={3.5} />,
      text: "Higher ID:\nforward it.",
      order: 1,
      height: 52,
    },
    {
      isUsed: all.some(({ fate }) => fate === "back"),
      icon: <Crown size={24} />,
      text: "My own ID:\nI’m the leader.",
      order: 0,
      height: 52,
    },
  ].filter(({ isUsed }) => isUsed);
  return rules.map(({ icon, text, height, order }, i) => (
    <At key={text} y={rules.slice(0, i).reduce((top, rule) => top + rule.height + 6, 0)}>
      <Panel
        x={0}
        y={0}
        width={WIDTH}
        height={height}
        hue={order === latest ? "blue" : undefined}
      />
      <At x={20} y={height / 2}>
        {icon}
      </At>
      <Text x={39} y={height / 2} anchor="start" text={text} size={13} />
    </At>
  ));
}

/** Compares this election's messages with those of the worst order. */
export function Bars({ facts: { members, messages } }: { readonly facts: Track }) {
  const worst = (members.length * (members.length + 1)) / 2;
  const bars = [
    ["This order", messages, "good"],
    ["Worst order", worst, "orange"],
  ] as const;
  return (
    <>
      <Panel x={0} y={0} width={WIDTH} height={132} />
      {bars.map(([name, count, hue], i) => (
        <At key={name} x={12} y={22 + 58 * i}>
          <Text anchor="start" text={`${name}: ${count.toLocaleString("en-US")}`} size={15} />
          <rect
            y={14}
            width={(WIDTH - 24) * Math.min(1, count / worst)}
            height={22}
            rx={3}
            style={{ fill: color(hue) }}
          />
        </At>
      ))}
    </>
  );
}

/** Draws an envelope for each hop of each ID. There's room for six IDs. */
export function Hops({ facts: { members, trips } }: { readonly facts: Track }) {
  return (
    <>
      <Panel x={0} y={0} width={WIDTH} height={16 + 28 * members.length} />
      {members.map(({ id, rank }) => (
        <At key={id} y={28 * rank - 6}>
          <Text x={9} anchor="start" text={`ID ${rank}`} />
          {Array.from({ length: Math.min(members.length, trips[id]?.hops ?? 0) }, (_, i) => (
            <Envelope key={i} x={54 + 22.5 * i} size={20} hue={hueOfRank(rank)} />
          ))}
        </At>
      ))}
    </>
  );
}
