/** The auditor's paperwork: the sum, and a space-time diagram with the snapshot's cut. */
import type { Town } from "../../../../protocols/global-snapshot/town.ts";
import {
  along,
  Arrow,
  Chip,
  color,
  FAINT,
  SCENERY,
  Text,
  tint,
  useEnvironment,
  type Point,
} from "../../kit/index.ts";

/** Adds up the audit, and says whether the total is right. */
export function Sum({ audit, size }: { readonly audit: Town["audit"]; readonly size: number }) {
  const { balances, caught, total, money } = audit;
  const terms = [...balances.map((balance) => balance ?? "?"), ...(caught > 0 ? [caught] : [])];
  const text = `${terms.join(" + ")} = ${total ?? "?"}`;
  const { measure } = useEnvironment();
  const extra = (total ?? money) - money;
  const hue = total === null ? "purple" : extra === 0 ? "good" : "bad";
  const [missing, surplus] =
    Math.abs(extra) === 1 ? ["is missing", "too many"] : ["coins are missing", "coins too many"];
  const error = `${Math.abs(extra)} ${extra < 0 ? missing : surplus}!`;
  const verdict = total === null ? `should be ${money}` : extra === 0 ? "All there!" : error;
  return (
    <>
      <Chip
        y={-0.5 * size}
        text={text}
        width={measure(text, size) + size}
        size={size}
        hue={hue}
        look={total === null ? "soft" : "solid"}
      />
      <Text y={0.5 * size + 11} text={verdict} size={Math.max(13, 0.7 * size)} hue={hue} />
    </>
  );
}

/** The room that a recording's label needs on each side. */
const CLEARANCE = 50;

interface DiagramProps {
  readonly diagram: Town["diagram"];
  readonly width: number;
  readonly height: number;
  readonly time: number;
  /** Draws only this bank's own events. */
  readonly only: string | null;
  readonly hasLabels: boolean;
  readonly hasMarkers: boolean;
}

/** Draws a timeline for each bank, with an arrow for each message. Everything before the cut is shaded. */
export function Diagram({
  diagram,
  width,
  height,
  time,
  only,
  hasLabels,
  hasMarkers,
}: DiagramProps) {
  const { processes, events, messages, from } = diagram;
  const { isForChild } = useEnvironment();
  const isNarrow = width < 500;
  const [left, right, size] = isNarrow ? [58, width - 16, 13] : [78, width - 30, 14];
  const to = Math.max(diagram.to, from + 1, ...events.map(({ at }) => at));
  const xOf = (at: number) => left + (right - left) * Math.min(1, (at - from) / (to - from));
  const trackOf = (id: string) => processes.findIndex((one) => one.id === id);
  const yOf = (id: string) => 26 + (trackOf(id) * (height - 52)) / (processes.length - 1);
  // An event that follows a recording at the same instant is drawn a little later, to keep their order visible.
  const pointOf = (event: (typeof events)[number]): Point => {
    const follows =
      hasLabels &&
      !event.cut &&
      events.some(({ cut, node, at }) => cut && node === event.node && at === event.at);
    return [xOf(event.at) + (follows ? CLEARANCE : 0), yOf(event.node)];
  };
  const cut = processes.flatMap(({ id }) =>
    events.filter((one) => one.cut && one.node === id).map(pointOf),
  );
  const hue = messages.some(({ crosses }) => crosses === "backward") ? "bad" : "purple";
  const edge = cut
    .map(([x, y], i) => `L${x} ${i === 0 ? 0 : y - 8} V${i === cut.length - 1 ? height : y + 8}`)
    .join(" ");
  const [nameX, nameY] = cut.length === 2 ? along(cut[0]!, cut[1]!, 0.25) : [0, 0];
  // A cut that leans far to the left would run through its own name.
  const hasName =
    hasLabels && cut.length === 2 && cut[0]![0] - cut[1]![0] < cut[1]![1] - cut[0]![1];
  // The arrows that cross the cut go on top, with their labels.
  const layered = [
    ...messages.filter(({ crosses, control }) => !crosses && (hasMarkers || !control)),
    ...messages.filter(({ crosses }) => crosses),
  ];
  const shown = events.filter(({ node }) => only === null || only === node);
  // A label gives way to a recording, or to an earlier label, that it would cover.
  const isCrowded = (event: (typeof events)[number]) =>
    shown.some(
      (other, i) =>
        other !== event &&
        other.mark &&
        other.node === event.node &&
        (other.cut
          ? Math.abs(pointOf(other)[0] - pointOf(event)[0]) < CLEARANCE - 1
          : i < shown.indexOf(event) && xOf(event.at) - xOf(other.at) < 32),
    );
  return (
    <>
      <rect width={width} height={height} style={{ fill: SCENERY.paper }} />
      {cut.length === processes.length && only === null && (
        <>
          <path d={`M0 0 ${edge} H0 Z`} style={{ fill: tint(hue, 0.22) }} />
          <path
            d={edge.replace("L", "M")}
            strokeWidth={2.5}
            style={{ fill: "none", stroke: color(hue) }}
          />
          {hasName && !isNarrow && !isForChild && (
            <Text x={nameX - 14} y={nameY + 12} anchor="end" text="the cut" hue={hue} size={size} />
          )}
        </>
      )}
      {processes.map(({ id }) => (
        <g key={id}>
          <Text x={left - 8} y={yOf(id)} anchor="end" text={id} size={size} />
          <path d={`M${left} ${yOf(id)} H${right}`} strokeWidth={3} style={{ stroke: FAINT }} />
        </g>
      ))}
      {only === null &&
        layered.map(({ sending, receipt, arrives, control, crosses, label, ...message }, i) => {
          const send = events[sending]!;
          return (
            <Arrow
              key={i}
              from={pointOf(send)}
              to={receipt === null ? [xOf(arrives), yOf(message.to)] : pointOf(events[receipt]!)}
              gap={5}
              progress={
                receipt === null
                  ? (message.progress ?? (time - send.at) / Math.max(1, arrives - send.at))
                  : 1
              }
              hue={control ? "purple" : crosses === "backward" ? "bad" : "warning"}
              width={control ? 1.6 : crosses ? 4.5 : 2.8}
              isDashed={control === true}
              isLost={receipt === null && (message.progress ?? 1) < 1}
              label={hasLabels && label && receipt !== null ? label : undefined}
            />
          );
        })}
      {shown.map((event, i) => {
        const [x, y] = pointOf(event);
        const isLast = trackOf(event.node) === processes.length - 1;
        const isMiddle = !isLast && trackOf(event.node) > 0;
        return (
          event.mark && (
            <g key={i}>
              <circle
                cx={x}
                cy={y}
                r={event.cut ? 6 : 4}
                style={{ fill: color(event.cut ? "purple" : "warning") }}
              />
              {!hasLabels ? null : event.cut ? (
                <Chip
                  x={x}
                  y={y + (isLast ? 13 : -13)}
                  text={event.mark.replace("records", "had")}
                  size={13}
                  hue="purple"
                />
              ) : (
                !isMiddle &&
                !isCrowded(event) && (
                  <Text x={x} y={y + (isLast ? 15 : -15)} text={event.mark} size={size} />
                )
              )}
            </g>
          )
        );
      })}
    </>
  );
}
