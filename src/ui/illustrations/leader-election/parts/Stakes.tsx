import type { Member } from "../../../../protocols/leader-election/pictures.ts";
import { At, Chip, EDGE, Emblem, Person, SCENERY, tint, useEnvironment } from "../../kit/index.ts";
import { Landlord } from "./Landlord.tsx";
import { Bill, BILL_WIDTH } from "./Payments.tsx";

interface StakesProps {
  readonly leaders: readonly Member[];
  readonly rent: number;
  /** Draws only the verdict, for a small picture. */
  readonly isBrief?: boolean;
  /** Puts the verdict next to the roof, instead of under the house, and leaves the bills to `Payments`. */
  readonly isHigh?: boolean;
  /** Says that an election is under way, so that having no leader isn't a failure. */
  readonly isElecting?: boolean;
  /** Says that waiting won’t get the rent paid. */
  readonly isStuck: boolean;
  /** Hides who leads, from a learner who is making a decision. */
  readonly isHidden: boolean;
  /** Replaces the verdict when the learner has missed an exercise's goal. */
  readonly shortfall?: string | null | undefined;
  /** Replaces the verdict when the rent is paid once, but something still went wrong. */
  readonly failure?: string | null;
}

/** Draws Maya's home and the rent that each leader pays, 190 by 150 units from the origin. A child sees each captain's ball. */
export function Stakes(props: StakesProps) {
  const { leaders, rent, isBrief, isHigh, isElecting, isStuck, isHidden, shortfall, failure } =
    props;
  const { isForChild, isCut, isChallenge } = useEnvironment();
  const payers = isHidden ? [] : leaders;
  const count = payers.length;
  const isSplit = isHigh && payers.slice(1).some(({ id }) => isCut(payers[0]!.id, id));
  const outcome = isHidden
    ? "No pressure!"
    : isForChild
      ? (["No ball yet", "One ball. Play!"][count] ?? `${count} balls!`)
      : ([
          isStuck
            ? "Unpaid: late fee!"
            : isElecting
              ? "Electing a leader…"
              : isHigh
                ? "No leader, so no one pays!"
                : "Rent unpaid",
          isHigh ? "One leader pays" : `Maya pays $${rent}`,
        ][count] ??
        `${isSplit ? "Split brain: Maya pays" : isHigh ? `${count} leaders would pay` : "Maya pays"} $${(rent * count).toLocaleString("en-US")}!`);
  const verdict = failure ?? shortfall ?? outcome;
  const isFine = count === 1 && !failure;
  // A ring starts without a leader, so that isn't a failure until its election is stuck.
  const isPending = count === 0 && !isStuck && (!isHigh || isForChild || isElecting);
  const hue = isHidden ? "gray" : isPending || shortfall ? "warning" : isFine ? "good" : "bad";
  const look = hue === "good" || hue === "bad" ? "solid" : "soft";
  const mood = isPending || (isHidden && !isStuck) ? "worried" : isFine ? "happy" : "sad";
  const isCrowded = count > 3;
  const billWidth =
    BILL_WIDTH + 8 * Math.max(0, ...leaders.map(({ rank }) => String(rank).length - 1));
  if (isBrief)
    return (
      <>
        {!isForChild && <Person id="Maya" x={20} y={22} size={40} mood={mood} />}
        <Chip
          x={isForChild ? 4 : 40}
          y={isHigh ? 12 : 22}
          anchor="start"
          text={verdict}
          hue={hue}
          look={look}
          size={13}
        />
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
            <rect
              x={10}
              y={38}
              width={88}
              height={76}
              style={{ fill: look === "solid" ? tint(hue, 0.35) : SCENERY.paper }}
            />
            <path d="M0 40 L54 4 L108 40 Z" style={{ fill: SCENERY.velvet }} />
          </g>
          <Person id="Maya" x={54} y={79} size={68} mood={mood} />
        </>
      )}
      {payers.slice(0, isHigh ? (isForChild ? 3 : 0) : 6).map((payer, i) => (
        <At
          key={payer.id}
          x={112 + billWidth / 2}
          y={(isCrowded ? 108 : 96) - i * (isCrowded ? 18 : 30)}
        >
          {isForChild ? (
            <Emblem name="soccer-ball" size={34} />
          ) : (
            <Bill
              payer={payer}
              rent={rent}
              width={billWidth}
              height={isCrowded ? 18 : 26}
              isDuplicate={count > 1}
            />
          )}
        </At>
      ))}
      {isChallenge && !isForChild && (
        <At x={228} y={74}>
          <Landlord isPaidTwice={count > 1 && !shortfall} />
        </At>
      )}
      <Chip
        x={isHigh ? 116 : 0}
        y={isHigh ? 20 : 134}
        anchor="start"
        text={verdict}
        hue={hue}
        look={look}
        size={17}
      />
    </>
  );
}
