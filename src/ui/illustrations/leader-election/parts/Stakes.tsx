import type { Member } from "../../../../protocols/leader-election/pictures.ts";
import {
  At,
  Bubble,
  Chip,
  color,
  EDGE,
  Emblem,
  Person,
  SCENERY,
  Text,
  tint,
  useEnvironment,
} from "../../kit/index.ts";
import { hueOfRank } from "./members.ts";

interface StakesProps {
  readonly leaders: readonly Member[];
  readonly rent: number;
  /** Draws only the verdict, for a small picture. */
  readonly isBrief?: boolean;
  /** Puts the verdict next to the roof, instead of under the house. */
  readonly isHigh?: boolean;
  /** Says that waiting won’t get the rent paid. */
  readonly isStuck: boolean;
  /** Hides who leads, from a learner who is making a decision. */
  readonly isHidden: boolean;
  /** Replaces the verdict when the learner has missed an exercise's goal. */
  readonly shortfall?: string | null | undefined;
}

const [BILL_WIDTH, BILL_HEIGHT] = [74, 26];

/** Draws Maya's home and the rent that each leader pays, 190 by 150 units from the origin. A child sees each captain's ball. */
export function Stakes(props: StakesProps) {
  const { leaders, rent, isBrief, isHigh, isStuck, isHidden, shortfall } = props;
  const { isForChild, isCut, isLab } = useEnvironment();
  const payers = isHidden ? [] : leaders;
  const count = payers.length;
  const isSplit = isHigh && payers.slice(1).some(({ id }) => isCut(payers[0]!.id, id));
  const outcome = isHidden
    ? "No pressure!"
    : isForChild
      ? (["No ball yet", "One ball. Play!"][count] ?? `${count} balls!`)
      : ([
          isStuck ? "Unpaid: late fee!" : "Rent unpaid",
          isHigh ? `${payers[0]?.id} handles the rent` : `Maya pays $${rent}`,
        ][count] ??
        `${isSplit ? "Split brain: Maya pays" : isHigh ? "Maya would pay" : "Maya pays"} $${(rent * count).toLocaleString("en-US")}!`);
  const verdict = shortfall ?? outcome;
  const hue = isHidden
    ? "gray"
    : count === 0 || shortfall
      ? "warning"
      : count === 1
        ? "good"
        : "bad";
  const mood = count === 0 && !isStuck ? "worried" : count === 1 ? "happy" : "sad";
  // A verdict next to the roof leaves room for only two full-size bills.
  const isCrowded = count > (isHigh && !isForChild ? 2 : 3);
  const billWidth =
    BILL_WIDTH + 8 * Math.max(0, ...leaders.map(({ rank }) => String(rank).length - 1));
  if (isBrief)
    return (
      <>
        {!isForChild && <Person id="Maya" x={20} y={22} size={40} mood={mood} />}
        <Chip x={isForChild ? 4 : 40} y={22} anchor="start" text={verdict} hue={hue} size={13} />
        {isForChild &&
          payers
            .slice(0, isHigh ? 3 : 6)
            .map(({ id }, i) => (
              <Emblem
                key={id}
                name="soccer-ball"
                x={isHigh ? 20 + 34 * i : 14 + 18 * (i % 2)}
                y={isHigh ? 56 : 48 + 18 * Math.floor(i / 2)}
                size={isHigh ? 32 : 19}
              />
            ))}
      </>
    );
  return (
    <>
      {isForChild ? (
        <path
          d="M6 112 V44 H100 V112 M6 66 H100 M6 89 H100 M30 44 V112 M53 44 V112 M76 44 V112"
          strokeWidth={2}
          style={{ fill: "none", stroke: EDGE }}
        />
      ) : (
        <>
          <g strokeWidth={2} style={{ stroke: EDGE }}>
            <rect x={10} y={38} width={88} height={76} style={{ fill: SCENERY.paper }} />
            <path d="M0 40 L54 4 L108 40 Z" style={{ fill: SCENERY.velvet }} />
          </g>
          <Person id="Maya" x={54} y={79} size={68} mood={mood} />
        </>
      )}
      {payers.slice(0, isHigh ? 3 : 6).map(({ id, rank }, i) => (
        <At key={id} x={112 + billWidth / 2} y={(isCrowded ? 108 : 96) - i * (isCrowded ? 18 : 30)}>
          {isForChild ? (
            <Emblem name="soccer-ball" size={34} />
          ) : (
            <>
              <rect
                x={-billWidth / 2}
                y={-BILL_HEIGHT / 2}
                width={billWidth}
                height={isCrowded ? 18 : BILL_HEIGHT}
                rx={3}
                strokeWidth={2}
                style={{
                  fill: tint(count > 1 ? "bad" : "green", 0.3),
                  stroke: color(hueOfRank(rank)),
                }}
              />
              <Text y={isCrowded ? -4 : 0} text={`${id}: $${rent}`} size={isCrowded ? 13 : 14} />
            </>
          )}
        </At>
      ))}
      {isSplit && !isForChild && !isLab && !shortfall && (
        <At x={222} y={74}>
          <Emblem name="partying-face" size={50} />
          <Text y={35} text="Landlord" size={13} />
          <Bubble x={27} y={-16} side="right" text="Ka-ching!" size={16} />
        </At>
      )}
      <Chip
        x={isHigh ? 116 : 0}
        y={isHigh ? 20 : 134}
        anchor="start"
        text={verdict}
        hue={hue}
        look={count > 1 ? "solid" : "soft"}
        size={17}
      />
    </>
  );
}
