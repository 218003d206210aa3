/** One of two audits: its diagram, the fate of each payment that crosses its cut, and the teller who awaits the total. */
import type { Town } from "../../../protocols/global-snapshot/town.ts";
import {
  along,
  At,
  Bubble,
  color,
  Explained,
  Mark,
  Person,
  SCENERY,
  Scenery,
  Text,
  tint,
  useEnvironment,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Bars, outcomeOf } from "./parts/Accusation.tsx";
import { Diagram, scaleOf } from "./parts/Ledger.tsx";
import { Coin } from "./parts/Pipe.tsx";
import { describeTown, Street } from "./parts/Street.tsx";
import { Sum } from "./parts/Sum.tsx";

type Props = PictureProps<Town>;

/** Puts a coin on each delivered payment that crossed the cut, or a hole where the audit missed it. */
function Fates({ facts: { diagram, banks }, width, height }: Props) {
  const { xOf, yOf } = scaleOf(diagram, width, height);
  const radius = width < 500 ? 13 : 16;
  const isRecorded = banks.some(({ inlets }) => inlets.some(({ state }) => state !== "idle"));
  return diagram.messages.map(({ sending, receipt, crosses }, i) => {
    if (crosses !== "forward" || receipt === null) return null;
    const [send, end] = [diagram.events[sending]!, diagram.events[receipt]!];
    const [x, y] = along([xOf(send.at), yOf(send.node)], [xOf(end.at), yOf(end.node)], 0.45);
    return (
      <At key={i} x={x} y={y}>
        {isRecorded ? (
          <Explained as="Caught: these coins are in the channel state">
            <Coin text={send.mark?.slice(1) ?? ""} radius={radius} />
            <Mark kind="check" x={-radius - 1} y={-0.7 * radius} size={radius} />
          </Explained>
        ) : (
          <Explained as="Missed: these coins are in neither photo">
            <circle
              r={radius}
              strokeWidth={2.5}
              strokeDasharray="4 5"
              style={{ fill: tint("bad", 0.2), stroke: color("bad") }}
            />
            <Text text="?" size={radius + 3} hue="bad" weight={800} />
          </Explained>
        )}
      </At>
    );
  });
}

function Picture(props: Props) {
  const { facts, width, height, time } = props;
  const { isForChild } = useEnvironment();
  if (isForChild) return <Street {...props} />;
  const isNarrow = width < 500;
  const size = isNarrow ? { width, height: height - 38 } : { width: width - 200, height };
  const outcome = outcomeOf(facts.audit, false);
  const hasCrossing = facts.diagram.messages.some(({ crosses }) => crosses === "forward");
  const messages = facts.diagram.messages.map((one) =>
    one.crosses === "forward" ? { ...one, label: "" } : one,
  );
  const drawn = { ...facts, diagram: { ...facts.diagram, messages } };
  return (
    <>
      <Scenery width={width} height={height} fill={SCENERY.sky} />
      <Diagram
        facts={drawn}
        {...size}
        time={time}
        only={null}
        hasMarkers
        isAboutCrossings={hasCrossing}
      />
      <Fates {...props} {...size} />
      <At
        x={isNarrow ? width - 20 : width - 100}
        y={isNarrow ? height - 18 : 84}
        scale={isNarrow ? 0.54 : 1.1}
      >
        <Person look={6} size={62} shirt="blue" mood={outcome?.moods[1] ?? "neutral"} />
        <Bars outcome={outcome} />
      </At>
      {outcome && !isNarrow && (
        <Bubble x={width - 100} y={46} text={outcome.lines[1]} hue={outcome.hue} size={16} />
      )}
      <At x={isNarrow ? width / 2 - 16 : width - 100} y={isNarrow ? height - 19 : 152}>
        <Sum facts={facts} size={isNarrow ? 14 : 17} isInline={isNarrow} />
      </At>
    </>
  );
}

export default {
  sizes: [
    [720, 190],
    [360, 170],
  ],
  describe: describeTown,
  Picture,
} satisfies Drawing<Town>;
