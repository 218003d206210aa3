/** The shop, over the collector's office, where the evidence is pinned to a board. */
import type { Evidence, Shop } from "../../../protocols/observability/evidence.ts";
import {
  At,
  Clickable,
  color,
  EDGE,
  Emblem,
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
import { Floor } from "./parts/Floor.tsx";
import { Hat } from "./parts/Hat.tsx";
import { Budget, Errors, Logs } from "./parts/Metrics.tsx";
import { Notes } from "./parts/Notes.tsx";
import { Paper } from "./parts/Paper.tsx";
import { Piles } from "./parts/Piles.tsx";
import { Roads } from "./parts/Roads.tsx";
import { Sampled } from "./parts/Sampled.tsx";
import { Sampler } from "./parts/Sampler.tsx";
import { describeScheme, Scheme } from "./parts/Scheme.tsx";
import { Timelines } from "./parts/Traces.tsx";

const MARGIN = 8;
/** The height of the sampling rate, under the evidence. */
const SAMPLER = 26;

/** Draws the cork board with the evidence. */
function Board({
  facts: { evidence, services, rate, buggy, rolledBack },
  deciding,
  width,
  height,
}: PictureProps<Shop>) {
  const { isPlanning, you } = useEnvironment();
  const hasDecided = you !== null && deciding === null;
  const sheet = {
    services,
    width: width - 2 * MARGIN,
    height: height - 2 * MARGIN - (rate === undefined ? 0 : SAMPLER),
  };
  return (
    <>
      <rect
        x={1}
        y={1}
        width={width - 2}
        height={height - 2}
        rx={8}
        strokeWidth={2}
        style={{ fill: SCENERY.wood, stroke: EDGE }}
      />
      <At x={MARGIN} y={MARGIN}>
        {evidence.type === "none" && (
          <>
            <Paper {...sheet} />
            <Text
              x={sheet.width / 2}
              y={sheet.height / 2}
              text={evidence.reason}
              max={sheet.width - 40}
              hue="gray"
              size={17}
            />
          </>
        )}
        {evidence.type === "notes" && <Notes {...sheet} evidence={evidence} />}
        {isPlanning && <Scheme {...sheet} />}
        {evidence.type === "timelines" && !isPlanning && (
          <Timelines
            {...sheet}
            evidence={evidence}
            isSolved={buggy !== null && rolledBack === buggy}
            innocent={hasDecided && rolledBack !== buggy ? rolledBack : null}
            showsGaps={hasDecided}
          />
        )}
        {evidence.type === "budget" && <Budget {...sheet} evidence={evidence} />}
        {evidence.type === "sampled" && <Sampled {...sheet} evidence={evidence} />}
        {evidence.type === "counts" &&
          (evidence.counter === "calls" ? (
            <Piles {...sheet} evidence={evidence} />
          ) : (
            <Errors {...sheet} evidence={evidence} />
          ))}
        {evidence.type === "logs" && !isPlanning && <Logs {...sheet} evidence={evidence} />}
      </At>
      {rate !== undefined && (
        <At y={height - SAMPLER / 2 - 5}>
          <Sampler rate={rate} width={width} />
        </At>
      )}
    </>
  );
}

/** Draws the alarm light, which flashes during an alert. */
function Siren({ isOn }: { readonly isOn: boolean }) {
  return (
    <g strokeWidth={2}>
      <path
        d="M-13 8 V-2 a13 13 0 0 1 26 0 V8 Z M-17 8 H17 v5 H-17 Z"
        style={{ fill: isOn ? color("bad") : tint("gray", 0.25), stroke: EDGE }}
      />
      {isOn && (
        <path
          d="M0 -21 v-8 M-17 -14 l-6 -6 M17 -14 l6 -6 M-21 0 h-8 M21 0 h8"
          strokeWidth={3}
          style={{ stroke: color("bad") }}
        />
      )}
    </g>
  );
}

interface OfficeProps {
  readonly hasBadOrders: boolean;
  /** The top of the office. */
  readonly floor: number;
  readonly isWide: boolean;
  readonly isAlerting: boolean;
  readonly isLab: boolean;
}

/** Draws the collector and its alarm light. */
function Office({ floor, isWide, isAlerting, hasBadOrders, isLab }: OfficeProps) {
  const { nodeOf, you } = useEnvironment();
  const isDown = nodeOf("ops")?.status === "crashed";
  // The lack of an alert doesn't mean that all is well.
  const calm = isLab || hasBadOrders ? "neutral" : "happy";
  const mood = isDown ? "asleep" : isAlerting ? "worried" : calm;
  const name = you === "ops" ? "You" : "ops";
  const siren = isWide ? { x: 56, y: floor + 42 } : { x: isLab ? 86 : 122, y: floor - 8 };
  const area = isWide
    ? { x: 5, y: floor + 6, width: 103, height: 204 }
    : { x: 66, y: floor - 30, width: 104, height: 32 };
  const parts = (
    <>
      {(isWide || isLab || isAlerting) && (
        <At {...siren} scale={isWide ? 1 : 0.7}>
          <Siren isOn={isAlerting} />
        </At>
      )}
      {isWide && (
        <At x={54} y={floor + 132}>
          <Text
            y={-62}
            text={isAlerting ? "Alert!" : "No alert"}
            hue={isAlerting ? "bad" : undefined}
          />
          <Person id="ops" look={7} shirt={isDown ? "gray" : "indigo"} mood={mood} size={84} />
          <At y={-20}>
            <Hat />
          </At>
          <Emblem name="magnifying-glass-tilted-left" x={36} y={22} size={36} />
          <Text y={58} text={name} size={15} />
        </At>
      )}
      {!isWide && !isLab && (
        <At x={83} y={floor - 12}>
          <Person id="ops" look={7} shirt="indigo" mood={mood} size={36} />
          <At y={-8.5} scale={0.43}>
            <Hat />
          </At>
          <Text x={-17} y={4} text={name} anchor="end" size={13} />
        </At>
      )}
      {!isWide && isLab && <Text x={108} y={floor - 9} text="ops" anchor="start" size={13} />}
      {isDown && <Mark kind="cross" x={86} y={isWide ? floor + 96 : floor - 12} />}
    </>
  );
  return isLab ? (
    <Clickable subject={{ type: "node", id: "ops" }} {...area}>
      {parts}
    </Clickable>
  ) : (
    parts
  );
}

function Picture(props: PictureProps<Shop>) {
  const { facts, messages, width, height } = props;
  const { nodeOf } = useEnvironment();
  if (facts.evidence.type === "timelines" && facts.evidence.timelines.length > 1)
    return <Board {...props} />;
  const isWide = width > 500;
  const { evidence } = facts;
  // A chart needs the whole stage, and so does the first trace. Neither accuses a service.
  const isChart =
    evidence.type === "sampled" ||
    (evidence.type === "counts" && evidence.counter === "calls") ||
    (evidence.type === "timelines" && !facts.isLab && evidence.timelines[0]?.kind === "good") ||
    evidence.type === "budget";
  const [floor, office] = isWide ? [isChart ? 0 : 232, 112] : [isChart ? 34 : 160, 0];
  const isAlerting = nodeOf("ops")?.stateName === "alerting";
  return (
    <>
      <Scenery width={width} height={height} rx={12} fill={SCENERY.wall} />
      <rect
        y={floor}
        width={width}
        height={height - floor}
        rx={12}
        style={{ fill: SCENERY.night }}
      />
      <At x={office} y={floor + 4}>
        <Board {...props} width={width - office - (isWide ? 4 : 0)} height={height - floor - 8} />
      </At>
      {(isWide || !facts.roads) && (
        <Office
          floor={isChart && isWide ? 110 : floor}
          isWide={isWide}
          isAlerting={isAlerting}
          hasBadOrders={
            evidence.type === "counts"
              ? evidence.counter === "errors" && evidence.counts.some(Boolean)
              : "bad" in evidence && evidence.bad > 0
          }
          isLab={facts.isLab}
        />
      )}
      {isChart ? null : facts.roads ? (
        <Roads facts={facts} messages={messages} width={width} height={floor} />
      ) : (
        <Floor
          facts={facts}
          messages={messages}
          isDeciding={props.deciding !== null}
          boardX={office}
          width={width}
          height={floor}
        />
      )}
    </>
  );
}

function summarize(evidence: Evidence, services: Shop["services"]): string {
  switch (evidence.type) {
    case "none":
      return evidence.reason;
    case "notes":
      return `Reports so far: ${evidence.tracks.length}.`;
    case "timelines":
      return evidence.timelines
        .map(
          ({ kind, tracks }) =>
            `A ${kind} order: ${tracks.map(({ service, ms, failed }) => `${service} ${failed ? "failed" : `${ms} ms`}`).join(", ") || "no trace"}.`,
        )
        .join(" ");
    case "budget":
      return `${evidence.bad} of ${evidence.orders} orders were bad.`;
    case "sampled":
      return `${evidence.bad} of ${evidence.orders} orders were bad, and ${evidence.kept} of those left a trace.`;
    case "counts":
      return `${services.map(({ id }, i) => `${id}: ${evidence.counts[i]} ${evidence.counter}`).join(", ")}.`;
    case "logs":
      return (
        evidence.lines.map(({ id, service, text }) => `${id} ${service}: ${text}.`).join(" ") ||
        "The log is empty."
      );
  }
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: ({ facts, plan }) =>
    plan ? describeScheme(plan) : summarize(facts.evidence, facts.services),
  Picture,
} satisfies Drawing<Shop>;
