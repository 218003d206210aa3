/** The textbook's picture of a history: a bar for each request, above the order in which one copy could run them. */
import type { Request, Requests } from "../../../lessons/consistency-models/requests.ts";
import {
  Arrow,
  Chip,
  color,
  Explained,
  FAINT,
  Head,
  hueOf,
  SCENERY,
  shade,
  SURFACE,
  Text,
  tint,
  Token,
  useEnvironment,
  type Drawing,
  type PictureProps,
  type Point,
} from "../kit/index.ts";
import { Builder, choiceAfter } from "./parts/Builder.tsx";
import { explain, isMovedUp, missesCause } from "./parts/explain.ts";

const VERDICTS = {
  linearizable: { text: "One order, in real time", hue: "good" },
  sequential: { text: "One order, but not in real time", hue: "warning" },
  none: { text: "A loop: no single order works", hue: "bad" },
  missed: { text: "A loop, and a read missed a cause", hue: "bad" },
} as const;

const verdictOn = (requests: readonly Request[], kind = explain(requests).kind) =>
  VERDICTS[kind === "none" && missesCause(requests) ? "missed" : kind];

/** The width of a pause between requests, as a fraction of the shortest bar. */
const PAUSE = 0.22;
const MIN_SPAN = 3.5;

/** A claim on the van has the same color as on the boards. */
const hueFor = ({ value }: Request) =>
  value === null || value === "No" ? "gray" : value === "Yes" ? "blue" : hueOf(value);

function labelOf({ f, key, value }: Request, separator: string): string {
  if (key !== "bob" && key !== "carol") return `${f}${separator}${value ?? "?"}`;
  if (f === "write") return `claims${separator}van`;
  return `sees${separator}${value === null ? "?" : value === "No" ? "it free" : "it taken"}`;
}

/** A write of No only sets up the van's scene. */
const isShown = ({ f, value }: Request) => f === "read" || value !== "No";

/** Spaces the calls and returns evenly, in order, and returns where each falls, from 0 to 1. Null is the present. */
function scaleOf(requests: readonly Request[]): (moment: number | null) => number {
  const moments = requests
    .flatMap(({ from, to }) => (to === null ? [from] : [from, to]))
    .toSorted((a, b) => a - b);
  const places = new Map<number | null, number>();
  let place = 0;
  for (const moment of moments) {
    places.set(moment, place);
    const isCall = requests.some(({ from }) => from === moment);
    const isLastCall = isCall && !requests.some(({ from }) => from === moment + 1);
    place += isLastCall ? 1 : requests.some(({ to }) => to === moment + 1) ? 2 * PAUSE : PAUSE;
  }
  places.set(null, place);
  return (moment) => places.get(moment)! / Math.max(MIN_SPAN, place);
}

function Picture({ facts, width, height, messages, deciding }: PictureProps<Requests>) {
  const [isTall, isWide] = [height > 300, width > 500];
  const isLarge = isTall && isWide;
  const { isOffered, you } = useEnvironment();
  // A role-play asks about a read's result, so it shows the result as soon as the reply is on its way.
  const replyTo = ({ client }: Request) =>
    messages.find(({ to, fate }) => you !== null && to === client && fate === "flying")?.label ??
    null;
  const shown = facts.requests.filter(isShown);
  // Carol is in every history, so her row is there before she sends anything.
  const active = new Set(shown.map(({ client }) => client));
  const clients = [...(active.size === 1 ? active.add("c3") : active)].toSorted();
  const places = shown.map(choiceAfter).filter(isOffered);
  const isBuilding = isTall && places.length > 0;
  const { kind, steps: all } = explain(facts.requests);
  const steps = deciding ? [] : all.filter(isShown);

  const [left, right] = [isLarge ? 100 : 54, width - 14];
  const top = isTall ? 30 : 2;
  const floor = isTall ? height * 0.7 : height - 24;
  const track = (floor - top) / Math.max(1, clients.length);
  const bar = Math.min(track - 4, isLarge ? 56 : isTall ? 40 : 28);
  const size = isLarge ? 18 : 13;
  const scale = scaleOf(shown);
  const xOf = (moment: number | null) => left + (right - left) * scale(moment);
  const yOf = (client: string) => top + track * (clients.indexOf(client) + 0.5);
  const middleOf = (one: Request): Point => [(xOf(one.from) + xOf(one.to)) / 2, yOf(one.client)];
  const isBlocked = (step: Request, x: number) =>
    shown.some((one) => yOf(one.client) > yOf(step.client) && xOf(one.from) < x && x < xOf(one.to));

  // A linearization point comes after every earlier call, and before every later return.
  const points = steps.reduce<number[]>((done, step, i) => {
    if (kind !== "linearizable") {
      const gaps = shown
        .map(({ to }) => xOf(to) + 0.7 * size)
        .filter((x) => xOf(step.from) < x && x < xOf(step.to));
      const middle = middleOf(step)[0];
      return [...done, [middle, ...gaps.toReversed()].find((x) => !isBlocked(step, x)) ?? middle];
    }
    const earliest = Math.max(xOf(step.from), done.at(-1) ?? 0);
    const latest = Math.min(...steps.slice(i).map(({ to }) => xOf(to)));
    // A point in the gap between two bars leaves room for its line.
    const [start, end] = [
      Math.max(earliest, xOf(steps[i - 1]?.to ?? step.from)),
      Math.min(latest, xOf(steps[i + 1]?.from ?? null)),
    ];
    return [...done, start < end ? (start + end) / 2 : (earliest + latest) / 2];
  }, []);
  // If there's room, the order lines up with the bars, so that only a reordering bends a line.
  const columns = points.toSorted((a, b) => a - b);
  const isAligned =
    kind !== "none" && columns.every((x, i) => i === 0 || x - columns[i - 1]! > 4.6 * size);
  const slotOf = (i: number): Point => [
    (isAligned ? columns[i] : undefined) ??
      left + ((right - left) * (i + 0.5)) / Math.max(3, steps.length),
    floor + (isLarge ? 58 : 38),
  ];
  const order = kind === "none" ? [] : steps;
  const clearance = (kind === "none" && isLarge ? 2.9 : 2) * size;
  const loop = kind === "none" ? steps : [];
  const moodOf = (id: string) => {
    // In a role-play, the learner is a tester, who is glad to have the answer even if it's a loop.
    if (you !== null) return id === you && !deciding ? "happy" : "neutral";
    const reads = (loop.length > 0 ? shown : steps).filter(
      ({ client, f }) => client === id && f === "read",
    );
    if (reads.length === 0) return "neutral";
    if (kind === "none") return "sad";
    return reads.some((read) => isMovedUp(read, order)) ? "worried" : "happy";
  };

  return (
    <>
      <rect width={width} height={height} rx={12} style={{ fill: SCENERY.paper }} />
      {isTall && (
        <Arrow from={[left, 16]} to={[right, 16]} width={2} label="real time (not to scale)" />
      )}
      {shown.length === 0 && (
        <Text x={width / 2} y={height / 2} text="No requests yet" hue="gray" />
      )}
      {clients.map((id) => (
        <g key={id}>
          <path d={`M${left} ${yOf(id)} H${right}`} strokeWidth={2} style={{ stroke: FAINT }} />
          {isTall && (
            <Head id={id} mood={moodOf(id)} x={left / 2} y={yOf(id) - 9} size={0.85 * bar} />
          )}
          {track > 14 && (
            <Text x={left / 2} y={yOf(id) + (isTall ? bar / 2 + 4 : 0)} text={id} size={size} />
          )}
        </g>
      ))}
      {isTall && shown.length > 0 && (
        <>
          <path
            d={`M0 ${floor + 8} H${width} V${height - 12} q0 12 -12 12 H12 q-12 0 -12 -12 Z`}
            style={{ fill: SCENERY.sand }}
          />
          <Text x={left / 2} y={slotOf(0)[1]} text={"One\ncopy"} size={size} />
          {isBuilding && (
            <g transform={`translate(0 ${slotOf(0)[1]})`}>
              <Builder requests={shown} {...{ left, right, size }} />
            </g>
          )}
          {deciding && !isBuilding && (
            <Text
              x={(left + right) / 2}
              y={slotOf(0)[1]}
              text="Is there an order that fits?"
              hue="gray"
              size={size}
            />
          )}
          {slotOf(1)[0] - slotOf(0)[0] > 2 * clearance + 10 &&
            steps
              .slice(1)
              .map((step, i) => (
                <Arrow
                  key={step.from}
                  from={slotOf(i)}
                  to={slotOf(i + 1)}
                  gap={clearance}
                  width={2}
                  hue={kind === "none" ? "bad" : "gray"}
                />
              ))}
          {loop.length > 0 && (
            <Arrow
              from={[slotOf(loop.length - 1)[0], slotOf(0)[1] - 1.5 * size]}
              to={[slotOf(0)[0], slotOf(0)[1] - 1.5 * size]}
              bend={-0.9 * size}
              hue="bad"
              width={3}
            />
          )}
          {loop.map((step, i) => (
            <Chip
              key={step.from}
              x={slotOf(i)[0]}
              y={slotOf(i)[1]}
              text={`${step.client}\n${isLarge ? labelOf(step, " ") : step.f}`}
              size={isLarge ? 15 : 13}
              hue={hueFor(step)}
              look="solid"
            />
          ))}
          {order.map((step, i) => {
            // A line that would pass behind another client's bar is left out, unless it shows a move.
            const isMoved = isMovedUp(step, order);
            const [x, y] = slotOf(i);
            return (
              <g key={step.from}>
                {(isMoved || !isBlocked(step, points[i]!)) && (
                  <path
                    d={`M${points[i]} ${yOf(step.client)} V${floor - 14} C${points[i]} ${floor + 2} ${x} ${y - size - 20} ${x} ${y - size - 4}`}
                    strokeWidth={isMoved ? 5 : 2}
                    strokeDasharray={isMoved ? undefined : "2 6"}
                    style={{ fill: "none", stroke: color(hueFor(step)) }}
                  />
                )}
                <Chip
                  x={x}
                  y={y}
                  text={labelOf(step, "\n")}
                  size={size}
                  hue={hueFor(step)}
                  look="solid"
                />
              </g>
            );
          })}
        </>
      )}
      {shown.map((request) => {
        const one = { ...request, value: request.value ?? replyTo(request) };
        const [x, y] = middleOf(one);
        const length = xOf(one.to) - xOf(one.from);
        const fitsOneLine = length > 6 * size;
        const text =
          fitsOneLine || bar > 32 ? labelOf(one, fitsOneLine ? " " : "\n") : (one.value ?? "?");
        return (
          <Token
            key={one.from}
            choices={one.to === null ? places : []}
            x={x - length / 2 - 3}
            y={y - bar / 2 - 3}
            width={length + 6}
            height={bar + 6}
          >
            <Explained
              as={
                one.to === null
                  ? "In progress: the request or its response is still on the way"
                  : "Operation: lasts from its request to its response"
              }
            >
              <rect
                x={x - length / 2}
                y={y - bar / 2}
                width={length}
                height={bar}
                rx={8}
                strokeWidth={2.5}
                strokeDasharray={one.to === null ? "6 5" : undefined}
                style={{
                  fill: one.f === "read" ? SURFACE : tint(hueFor(one), 0.3),
                  stroke: color(hueFor(one)),
                }}
              />
            </Explained>
            {track > 14 && <Text x={x} y={y - 1} text={text} size={size} />}
            {isTall && track > bar + 36 && one.f === "read" && isMovedUp(request, order) && (
              <Chip
                x={x}
                y={y - bar / 2 - 0.9 * size}
                text={isLarge ? "fits earlier" : "earlier"}
                hue="warning"
                look="solid"
                size={isLarge ? 15 : 13}
              />
            )}
          </Token>
        );
      })}
      {kind === "linearizable" &&
        order.map((step, i) => (
          <Explained
            key={step.from}
            as="Linearization point: an instant when it could have taken effect"
          >
            <circle
              cx={points[i]}
              cy={yOf(step.client) + bar / 2}
              r={isLarge ? 9 : 5}
              strokeWidth={2}
              style={{ fill: shade(hueFor(step)), stroke: SURFACE }}
            />
          </Explained>
        ))}
      {loop.map((step, i) => {
        const [[x1, y1], [x2, y2]] = [middleOf(step), middleOf(loop[(i + 1) % loop.length]!)];
        // An arrow leaves a bar on the side that faces its target, and arcs over its own track.
        const side = (Math.sign(y2 - y1) * bar) / 2;
        const outward = y1 <= (top + floor) / 2 ? -1 : 1;
        const edge = side === 0 ? (outward * bar) / 2 : 0;
        return (
          <Explained
            key={step.from}
            as={
              side === 0
                ? "Program order: one client’s requests stay in order"
                : "Must come before: otherwise, a read would get another result"
            }
            forChild="Red arrow: has to come first"
          >
            <Arrow
              from={[x1, y1 + side + edge]}
              to={[x2, y2 - side + edge]}
              bend={
                side === 0 ? -outward * Math.sign(x2 - x1) * bar * 0.4 : loop.length === 2 ? 18 : 0
              }
              gap={5}
              hue="bad"
              width={isLarge ? 4 : 2.5}
            />
          </Explained>
        );
      })}

      {!deciding && shown.length > 0 && (
        <Chip
          x={width / 2}
          y={height - (isLarge ? 25 : isTall ? 18 : 12)}
          {...verdictOn(facts.requests, kind)}
          size={size}
        />
      )}
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
    [720, 170],
    [360, 115],
  ],
  describe: ({ facts, deciding }) =>
    [
      "The history",
      ...facts.requests.map((one) => `${one.client}: ${labelOf(one, " ")}`),
      ...(deciding ? [] : [verdictOn(facts.requests).text]),
    ].join(". "),
  Picture,
} satisfies Drawing<Requests>;
