/** The final challenge: the plan, the audit, and then the cut with the embezzler's loot. */
import type { Town } from "../../../protocols/global-snapshot/town.ts";
import {
  At,
  Bubble,
  Chip,
  Person,
  SCENERY,
  Scenery,
  useEnvironment,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Bars, outcomeOf } from "./parts/Accusation.tsx";
import { Embezzler, Sack } from "./parts/Embezzler.tsx";
import { Diagram } from "./parts/Ledger.tsx";
import { Planner } from "./parts/Planner.tsx";
import { describeTown, Street } from "./parts/Street.tsx";
import { Sum } from "./parts/Sum.tsx";

type Props = PictureProps<Town>;

function Loot({ facts, width, height, time }: Props) {
  const isNarrow = width < 500;
  const [zoom, top] = isNarrow ? [1, height - 104] : [1.4, height - 142];
  const { money, total } = facts.audit;
  const coins = money - (total ?? money);
  const isWin = coins > 0 && !facts.missedGoal;
  const outcome = outcomeOf(facts.audit, false);
  const remark = isWin ? "All mine!" : coins > 0 ? "Is that all?" : "Curses!";
  const [scale, y] = isNarrow ? [0.8, height - 35] : [1.1, height - 48];
  const [left, right] = isNarrow ? [26, width - 30] : [62, width - 76];
  return (
    <>
      <Scenery width={width} height={height} fill={isWin ? SCENERY.dawn : SCENERY.sky} />
      <At scale={zoom}>
        <Diagram
          facts={facts}
          width={width / zoom}
          height={top / zoom}
          time={time}
          only={null}
          hasMarkers={false}
          isAboutCrossings
        />
      </At>
      <At x={left} y={y} scale={scale}>
        <Embezzler mood={isWin ? "happy" : "sad"} />
      </At>
      <At x={left + 76 * scale - (isNarrow ? 8 : 0)} y={y + 32 * scale}>
        <Sack coins={coins} scale={isNarrow ? 0.7 : 1.1} />
      </At>
      <At x={right} y={y} scale={scale}>
        <Person look={6} size={62} shirt="blue" mood={outcome?.moods[1] ?? "neutral"} />
        <Bars outcome={outcome} />
      </At>
      {!isNarrow && (
        <>
          <Bubble x={left} y={y - 52} text={remark} hue="purple" size={16} />
          <Chip x={left} y={height - 16} text="You" hue="blue" look="solid" size={13} />
          {outcome && (
            <Bubble x={right} y={y - 42} text={outcome.lines[1]} hue={outcome.hue} size={16} />
          )}
          <Chip x={right} y={height - 16} text="Teller" hue="blue" size={13} />
        </>
      )}
      <At x={width / 2 + (isNarrow ? 26 : 36)} y={(top + height) / 2}>
        <Sum facts={facts} size={isNarrow ? 17 : 26} />
      </At>
    </>
  );
}

function Picture(props: Props) {
  const { isPlanning, isForChild } = useEnvironment();
  const { photoTimes, view } = props.facts;
  if (isPlanning && photoTimes) return <Planner {...props} photoTimes={photoTimes} />;
  return view === "town" || isForChild ? <Street {...props} /> : <Loot {...props} />;
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe(props) {
    const { banks, photoTimes } = props.facts;
    if (!props.plan || !photoTimes) return describeTown(props);
    return banks
      .flatMap(({ id, inlets }, i) => [
        `${id} will take its photo at ${photoTimes[i]! / 1e6} s.`,
        ...inlets.map(({ from, delay }) => `A payment from ${from} takes ${delay / 1e6} s.`),
      ])
      .join(" ");
  },
  Picture,
} satisfies Drawing<Town>;
