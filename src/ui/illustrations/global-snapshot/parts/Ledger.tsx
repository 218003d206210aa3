/** The auditor's ledger: a space-time diagram with the snapshot's cut. */
import type { ReactNode } from "react";
import type { Town } from "../../../../protocols/global-snapshot/town.ts";
import {
  along,
  Arrow,
  At,
  Chip,
  color,
  Explained,
  FAINT,
  SCENERY,
  Text,
  tint,
  useEnvironment,
  type Point,
} from "../../kit/index.ts";
import { clearSpot, coverOf, hatching, labelSpot, type Line } from "./clear-spot.ts";
import { labelRow } from "./label-row.ts";
import { Coin, Marker } from "./Pipe.tsx";

/** The room that a recording's label needs on each side. */
const CLEARANCE = 50;
/** A timeline with more events than this labels only its recording. */
const MAX_LABELS = 7;

interface DiagramProps {
  readonly facts: Town;
  readonly width: number;
  readonly height: number;
  readonly time: number;
  /** Draws only this bank's own events and messages, without the cut. */
  readonly only: string | null;
  readonly hasMarkers: boolean;
  /** Fades the payments that don’t cross a finished cut. */
  readonly isAboutCrossings?: boolean;
  /** The children are drawn on the timelines, under the arrows and events. */
  readonly children?: ReactNode;
}

/** Returns where a diagram of this size puts each moment and each bank. */
export function scaleOf(diagram: Town["diagram"], width: number, height: number) {
  const { processes, events, from } = diagram;
  const [left, right, size] = width < 500 ? [58, width - 16, 13] : [78, width - 30, 14];
  const to = Math.max(diagram.to, from + 1, ...events.map(({ at }) => at));
  const xOf = (at: number) => left + (right - left) * Math.min(1, (at - from) / (to - from));
  const trackOf = (id: string) => processes.findIndex((one) => one.id === id);
  const margin = height > 150 ? 32 : 26;
  const yOf = (id: string) =>
    margin + (trackOf(id) * (height - 2 * margin)) / (processes.length - 1);
  return { left, right, size, xOf, trackOf, yOf };
}

/** Returns the messages, with a payment that waits for its turn still on its way, behind those sent before it. */
function inLine({
  diagram: { messages, events },
  isFifo,
  isLab,
}: Town): Town["diagram"]["messages"] {
  if (isLab || !isFifo) return messages;
  return messages.map((message, i) => {
    const { receipt, from, to } = message;
    if (receipt !== null && events[receipt]!.mark !== "waits") return message;
    if (message.lost) return message;
    const { progress: _, ...rest } = message;
    const ahead = messages.slice(0, i + 1).filter((one) => one.from === from && one.to === to);
    return { ...rest, receipt: null, arrives: Math.max(...ahead.map(({ arrives }) => arrives)) };
  });
}

/**
 * Draws a timeline for each bank, with an arrow for each message. Everything before the cut is shaded, and a timeline is
 * orange while its bank records a channel.
 */
export function Diagram(props: DiagramProps) {
  const { facts, width, height, time, only, hasMarkers, isAboutCrossings, children } = props;
  const { processes, events } = facts.diagram;
  const messages = inLine(facts);
  const hasLabels = !facts.isLab;
  const { nodeOf, isChallenge, measure } = useEnvironment();
  const isNarrow = width < 500;
  const { left, right, size, xOf, trackOf, yOf } = scaleOf(facts.diagram, width, height);
  /** Returns the path of the time during which a bank has been recording any channel. */
  function recordingOf(id: string): string | undefined {
    const start = events.find(({ cut, node }) => cut && node === id);
    const { inlets } = facts.banks[trackOf(id)]!;
    if (!start || only !== null || inlets.every(({ state }) => state === "idle")) return undefined;
    if (nodeOf(id)?.status === "crashed") return undefined;
    const ends = messages
      .filter(({ control, to }) => control && to === id)
      .map(({ arrives }) => arrives);
    const end = inlets.some(({ state }) => state === "recording")
      ? time
      : Math.max(start.at, ...ends);
    return `M${xOf(start.at)} ${yOf(id)} H${xOf(end)}`;
  }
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
    .map(([x, y], i) => `L${x} ${i === 0 ? 0 : y} V${i === cut.length - 1 ? height : y}`)
    .join(" ");
  const hasName =
    hasLabels &&
    cut.length === 2 &&
    facts.view === "close-up" &&
    messages.filter(({ control }) => !control).length === 1;
  /** A small, busy diagram keeps only the markers that are on their way or that made a bank record. */
  const isKey = (receipt: number | null) =>
    hasLabels && facts.view === "town" && (receipt === null || events[receipt]!.cut === true);
  // The arrows that cross the cut go on top.
  const visible: typeof messages =
    only === null
      ? messages
      : messages
          .filter(({ from, to }) => from === only || to === only)
          .map(({ crosses: _, ...message }) => message);
  const layered = [
    ...visible.filter(
      ({ crosses, control, receipt }) => !crosses && (hasMarkers || !control || isKey(receipt)),
    ),
    ...visible.filter(({ crosses }) => crosses),
  ];
  const lineOf = ({ sending, receipt, arrives, to }: (typeof messages)[number]): Line => [
    pointOf(events[sending]!),
    receipt === null ? [xOf(arrives), yOf(to)] : pointOf(events[receipt]!),
  ];
  const payments = layered.filter(({ control }) => !control).map(lineOf);
  const sides = cut.slice(1).map((point, i): Line => [cut[i]!, point]);
  /** Returns how far along a marker's arrow its camera goes, so that no payment runs through it. */
  const cameraShare = (line: Line) =>
    clearSpot([0.27, 0.5, 0.75], (share) => coverOf(along(...line, share), [34, 26], payments));
  /** Returns the lines that a label should leave visible for a message, including a marker's camera. */
  function obstaclesOf(message: (typeof messages)[number]): Line[] {
    const line = lineOf(message);
    if (!message.control) return [line];
    const [x, y] = along(...line, cameraShare(line));
    return [
      line,
      ...[-8, 8].map((dy): Line => [
        [x - 10, y + dy],
        [x + 10, y + dy],
      ]),
    ];
  }
  /** Returns a place near the final challenge's middle photo that no payment runs through. */
  const besidePhoto = (x: number, y: number) =>
    clearSpot(
      [0, 24, -24, 40, -40].flatMap((dx) => [-19, 19].map((dy): Point => [x + dx, y + dy])),
      (at) => coverOf(at, [68, 26], [...payments, ...payments, ...sides]),
    );
  const labels: { at: Point; box: Point; text: string; isBackward: boolean }[] = [];
  for (const message of only === null && hasLabels ? messages : []) {
    const { sending, receipt, arrives, crosses, label } = message;
    const sentAt = events[sending]!.at;
    // A payment in flight gets its label once its arrow is long enough to carry it.
    if (!label || (receipt === null && time - sentAt < 0.7 * (arrives - sentAt))) continue;
    const isBackward = crosses === "backward";
    const box: Point = [measure(label, 13) + 14, 24];
    const obstacles = [
      ...sides,
      ...layered.filter((one) => one !== message).flatMap(obstaclesOf),
      ...labels.flatMap((earlier) => hatching(earlier.at, earlier.box)),
    ];
    const at = labelSpot(lineOf(message), obstacles, box, [left, width], {
      share: isBackward ? 0.3 : 0.66,
      // In a wide, flat diagram, a label beside its arrow would be far from it.
      isOnArrow: !isNarrow && facts.view === "town",
    });
    labels.push({ at, box, text: label, isBackward });
  }
  const shown = events.filter(
    ({ node, mark }) => (only === null || only === node) && (facts.isLab || mark !== "waits"),
  );
  const labelXs = new Map(
    processes.flatMap(({ id }) => {
      const own = shown
        .filter(({ node, mark }) => node === id && mark)
        .toSorted((a, b) => pointOf(a)[0] - pointOf(b)[0]);
      // In the final challenge, a payment can be anywhere, so its arrow could run through a label.
      const row = isChallenge || own.length > MAX_LABELS ? own.filter((event) => event.cut) : own;
      const xs = labelRow(
        row.map((event) => ({ x: pointOf(event)[0], width: event.cut ? 68 : 30 })),
        left - 6,
        width,
      );
      return row.map((event, i) => [event, xs[i]!] as const);
    }),
  );
  return (
    <>
      <rect width={width} height={height} style={{ fill: SCENERY.paper }} />
      {cut.length === processes.length && only === null && (
        <>
          <Explained as="Cut: everything up to each bank’s photo is in the snapshot">
            <path d={`M0 0 ${edge} H0 Z`} style={{ fill: tint(hue, 0.26) }} />
          </Explained>
          {facts.view !== "town" && (
            <path
              d={edge.replace("L", "M")}
              strokeWidth={2.5}
              style={{ fill: "none", stroke: color("purple") }}
            />
          )}
          {hasName &&
            cut.map(([x, y], i) => (
              <Chip
                key={i}
                x={x + (i === 0 ? -6 : 6)}
                y={y + (i === 0 ? 24 : -24)}
                anchor={i === 0 ? "end" : "start"}
                text={i === 0 ? "frontier ↗" : "↙ frontier"}
                hue="purple"
                look="solid"
                size={13}
              />
            ))}
          {hasName && !isNarrow && (
            <Text
              x={left}
              y={height / 2}
              anchor="start"
              text="inside the cut"
              hue={hue}
              size={size}
            />
          )}
        </>
      )}
      {events.length === 0 && processes.length === 2 && (
        <Text x={width / 2} y={height / 2} text="time →" hue="gray" size={size} />
      )}
      {processes.map(({ id }) => (
        <g key={id}>
          <Text x={left - 8} y={yOf(id)} anchor="end" text={id} size={size} />
          <path d={`M${left} ${yOf(id)} H${right}`} strokeWidth={3} style={{ stroke: FAINT }} />
          <path
            d={recordingOf(id)}
            strokeWidth={10}
            strokeLinecap="butt"
            style={{ stroke: tint("orange", 0.55) }}
          />
        </g>
      ))}
      {children}
      {layered.map((message, i) => {
        const { sending, receipt, arrives, control, crosses } = message;
        const send = events[sending]!;
        const [from, to] = lineOf(message);
        const progress =
          receipt === null
            ? (message.progress ?? (time - send.at) / Math.max(1, arrives - send.at))
            : 1;
        const coinShare = processes.length > 2 ? 0.72 : hasName ? 0.66 : 0.42;
        const share = control && hasLabels ? cameraShare([from, to]) : coinShare;
        const [x, y] = along(from, to, share);
        const hasProp = hasLabels && height > 150 && progress > Math.max(0.4, share);
        // A role-play asks about the messages in flight, so the delivered ones fade.
        const isPast = only !== null && receipt !== null;
        const isAside = control
          ? facts.view === "close-up" && !hasMarkers
          : isAboutCrossings && !crosses && cut.length === processes.length;
        return (
          <g key={i} opacity={isPast ? 0.3 : isAside ? 0.45 : 1}>
            <Arrow
              from={from}
              to={to}
              gap={5}
              progress={progress}
              hue={control ? "purple" : crosses === "backward" ? "bad" : "warning"}
              width={control ? 1.6 : crosses ? 4.5 : 2.8}
              isDashed={control === true}
              isLost={receipt === null && (message.progress ?? 1) < 1}
            />
            {hasProp && (
              <At x={x} y={y}>
                {control
                  ? processes.length === 2 && <Marker radius={9} />
                  : crosses &&
                    receipt !== null &&
                    facts.view !== "town" && <Coin text={send.mark?.slice(1) ?? ""} radius={12} />}
              </At>
            )}
          </g>
        );
      })}
      {labels.map(({ at: [x, y], text, isBackward }, i) => (
        <Chip key={i} x={x} y={y} text={text} hue={isBackward ? "bad" : "warning"} size={13} />
      ))}
      {shown.map((event, i) => {
        const [x, y] = pointOf(event);
        const track = trackOf(event.node);
        // Markers come and go above and below a middle timeline, so its recording's label sits on the line.
        const isMiddle = track > 0 && track < processes.length - 1;
        const isOnLine = hasMarkers && isMiddle;
        const labelX = labelXs.get(event);
        const [photoX, photoY] = isOnLine
          ? [x - 48, y]
          : isChallenge && isMiddle && event.cut
            ? besidePhoto(x, y)
            : [labelX ?? x, y + (track > 0 ? 1 : -1) * (height > 150 ? 17 : 13)];
        return (
          event.mark && (
            <g key={i}>
              <circle
                cx={x}
                cy={y}
                r={event.cut ? 6 : 4}
                style={{ fill: color(event.cut ? "purple" : "warning") }}
              />
              {!hasLabels || labelX === undefined ? null : event.cut ? (
                <Chip
                  x={photoX}
                  y={photoY}
                  text={event.mark.replace("records", "had")}
                  size={13}
                  hue="purple"
                />
              ) : (
                <Text x={labelX} y={y + (track > 0 ? 15 : -15)} text={event.mark} size={size} />
              )}
            </g>
          )
        );
      })}
    </>
  );
}
