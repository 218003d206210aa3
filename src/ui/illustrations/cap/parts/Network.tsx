/** The replicas between Alice and Bob, with the partition, the messages, and the majority that each request has. */
import type { Copy, Town } from "../../../../protocols/replicated-store/pictures.ts";
import {
  along,
  At,
  Chip,
  color,
  FAINT,
  hueOf,
  Machine,
  Mark,
  SURFACE,
  Text,
  tint,
  useEnvironment,
  type Point,
  type Traveler,
} from "../../kit/index.ts";
import { FRIENDS, isBroken, storyOf } from "./Stakes.tsx";
import { Crack, Note, Thing } from "./Things.tsx";

/** The replicas' places, as fractions of the area. They leave room for a crack on either side of the top one. */
const WIDE: readonly Point[] = [
  [0.26, 0.47],
  [0.35, 0.82],
  [0.5, 0.19],
  [0.65, 0.82],
  [0.74, 0.47],
];
const NARROW: readonly Point[] = [
  [0.13, 0.49],
  [0.3, 0.83],
  [0.5, 0.36],
  [0.7, 0.83],
  [0.87, 0.49],
];

/** Returns a function that gives the center of a replica or a client. */
export function placesIn({ copies }: Town, width: number, height: number) {
  const isWide = width > 500;
  const spots = (isWide ? WIDE : NARROW).filter((_, i) => copies.length > 3 || i % 2 === 0);
  const [side, level] = isWide ? [0.085, 0.66] : [0.07, 0.13];
  return (id: string): Point => {
    const [x, y] = spots[copies.findIndex((copy) => copy.id === id)] ?? [
      id === "c1" ? side : 1 - side,
      level,
    ];
    return [x * width, y * height];
  };
}

interface NetworkProps {
  readonly facts: Town;
  readonly width: number;
  readonly height: number;
  readonly messages: readonly Traveler[];
  readonly deciding: string | null;
}

/** Returns how far along a path the crack is, as a fraction. */
function crossing([ax, ay]: Point, [bx, by]: Point, [[cx, cy], [dx, dy]]: readonly [Point, Point]) {
  const cross = (x: number, y: number): number => x * (dy - cy) - y * (dx - cx);
  return cross(cx - ax, cy - ay) / (cross(bx - ax, by - ay) || 1);
}

export function Letter({ message: { value, label }, size }: { message: Traveler; size: number }) {
  if (useEnvironment().isForChild) {
    const hue = value === undefined ? "gray" : hueOf(value);
    // The child's animals throw paper airplanes.
    return (
      <path
        d="M-15 1 L15 -11 L6 12 L-2 6 L-6 12 L-7 4 Z M-7 4 L15 -11 L-2 6"
        transform={`scale(${size / 30})`}
        strokeWidth={1.8}
        style={{ fill: tint(hue, 0.35), stroke: color(hue) }}
      />
    );
  }
  if (value !== undefined)
    return (
      <>
        <circle
          r={size / 2}
          strokeWidth={2.5}
          style={{ fill: SURFACE, stroke: color(hueOf(value)) }}
        />
        <Thing value={value} size={0.68 * size} />
      </>
    );
  if (label === "Heartbeat") return <circle r={4} style={{ fill: color("gray") }} />;
  const isRefusal = /refused|unknown/.test(label);
  return (
    <Mark
      kind={isRefusal ? "alert" : /Query|read/i.test(label) ? "unknown" : "check"}
      size={0.66 * size}
    />
  );
}

interface ReplicaProps {
  readonly copy: Copy;
  readonly isWide: boolean;
  readonly isHidden: boolean;
  readonly hasVersion: boolean;
}

function Replica({ copy: { id, values, version }, isWide, isHidden, hasVersion }: ReplicaProps) {
  const view = useEnvironment().nodeOf(id)?.view;
  const lines = values.length + (hasVersion && isWide && values.length === 1 ? 1 : 0);
  const yOf = (line: number): number => (line - (lines - 1) / 2) * (isWide ? 23 : 22);
  return (
    <Machine
      id={id}
      width={isWide ? 98 : 78}
      height={isWide || lines > 1 ? 76 : 56}
      // A crash looks like silence to the replica that is deciding.
      {...(isHidden && { isDown: false })}
      isLeader={view?.role === "primary"}
      hue={view?.severity === "bad" && !isHidden ? "bad" : undefined}
    >
      {isHidden ? (
        <Mark kind="unknown" size={24} />
      ) : (
        <>
          {values.slice(0, 2).map((value, i) => (
            <Note key={value} value={value} y={yOf(i)} size={isWide ? 15 : 13} />
          ))}
          {values.length === 0 && <Text text="empty" hue="gray" size={13} />}
          {lines > values.length && (
            <Text y={yOf(1)} text={`version ${version}`} hue="gray" size={13} />
          )}
        </>
      )}
    </Machine>
  );
}

export function Network({ facts, width, height, messages, deciding }: NetworkProps) {
  const { isCut, isForChild, nodeOf } = useEnvironment();
  const isWide = width > 500;
  const copies = facts.copies.slice(0, WIDE.length);
  const ids = copies.map(({ id }) => id);
  const at = placesIn(facts, width, height);
  const near = ids.filter((id) => id === ids[0] || !isCut(ids[0]!, id)).length;
  const lean = 2 * near < ids.length ? -1 : 1;
  const crack = [
    [width * (0.5 + lean * (isWide ? 0.155 : 0.25)), isWide ? 4 : 0.25 * height],
    [width * (0.5 - lean * (isWide ? 0.01 : 0.03)), height - 4],
  ] as const;
  const isSplit = near < ids.length;
  const isDown = (id: string): boolean => nodeOf(id)?.status === "crashed";
  const counts = FRIENDS.flatMap((client, i) => {
    const count = facts.counts[client];
    const isKnown = count && (deciding ?? count.heard[0]) === count.heard[0];
    return isKnown && facts.mode === "CP" && !isDown(count.heard[0]!)
      ? [{ ...count, hue: i === 0 ? "orange" : "blue" } as const]
      : [];
  });
  /** Returns whether a crash or a partition has broken up a majority since its request finished. */
  const isPast = (heard: readonly string[]): boolean =>
    2 * heard.length > ids.length && heard.some((id) => isDown(id) || isCut(heard[0]!, id));
  // Alice's write has been erased if her own replica has replaced it and no other has it.
  const saved = facts.places["c1"];
  const isErased =
    facts.mode === "AP" &&
    deciding === null &&
    !facts.wasStale &&
    isBroken(facts) &&
    !copies.some(({ values }) => values.includes(saved!));
  const known = [deciding, ...counts.flatMap(({ heard }) => heard)];
  const shown = messages.filter(
    ({ from, to, fate, label, progress }) =>
      // A replica that is deciding sees only what it sent and what is about to reach it.
      (deciding === null || from === deciding || (to === deciding && progress > 0.5)) &&
      (fate === "flying" || (fate === "lost" && isSplit && isCut(from, to))) &&
      (label !== "Heartbeat" || from === ids[0]),
  );
  const isHidden = (id: string): boolean =>
    deciding !== null &&
    !known.includes(id) &&
    !shown.some(({ from, to }) => from === id && !isCut(from, to));
  // Versions matter only when two writes conflict.
  const hasVersions =
    isBroken(facts) && !facts.wasStale && !isForChild && storyOf(facts) === "meeting";
  // A link shows only its latest loss.
  const latest = shown.filter(
    (one, i) =>
      one.fate === "flying" ||
      !shown.slice(i + 1).some(({ from, to }) => from === one.from && to === one.to),
  );
  return (
    <>
      {counts.map(({ heard, hue }) => (
        <path
          key={hue}
          d={`M${[0, 1, 3, 4, 2].flatMap((i) => (heard.includes(ids[i]!) ? at(ids[i]!).join(" ") : [])).join(" L")} Z`}
          strokeWidth={isWide ? 116 : 80}
          opacity={isPast(heard) ? 0.09 : 0.22}
          style={{ fill: color(hue), stroke: color(hue) }}
        />
      ))}
      {FRIENDS.map((id, i) => (
        <path
          key={id}
          d={`M${at(id).join(" ")} L${at(ids.at(-i)!).join(" ")}`}
          strokeWidth={3}
          style={{ stroke: FAINT }}
        />
      ))}
      {isSplit && <Crack from={crack[0]} to={crack[1]} />}
      {latest.map((message) => {
        const { from, to, fate, progress, value } = message;
        const [start, end] = [at(from), at(to)];
        const isDoomed = isSplit && isCut(from, to);
        const reach = isDoomed ? crossing(start, end, crack) : 1;
        // A message starts and ends at the edge of a replica, so that it's visible all the way.
        const margin = Math.min(
          0.4,
          (isWide ? 56 : 36) / Math.hypot(end[0] - start[0], end[1] - start[1]),
        );
        const share = fate === "lost" ? 1 : Math.min(1, (isDoomed ? 2 : 1) * progress);
        const [x, y] = along(start, end, margin + share * (Math.min(reach, 1 - margin) - margin));
        return (
          <g key={message.id}>
            <path
              d={`M${along(start, end, margin).join(" ")} L${x} ${y}`}
              strokeWidth={2.5}
              strokeDasharray="2 6"
              style={{ stroke: value === undefined ? color("gray") : tint(hueOf(value), 0.9) }}
            />
            <At x={x} y={y}>
              {fate === "lost" ? (
                <Mark kind="cross" size={isWide ? 24 : 18} />
              ) : (
                <Letter message={message} size={isWide ? 36 : 26} />
              )}
            </At>
          </g>
        );
      })}
      {copies.map((copy) => (
        <At key={copy.id} x={at(copy.id)[0]} y={at(copy.id)[1]}>
          <Replica
            copy={copy}
            isWide={isWide}
            isHidden={isHidden(copy.id)}
            hasVersion={hasVersions}
          />
        </At>
      ))}
      {isErased && (
        <Chip
          x={at("n1")[0]}
          y={at("n1")[1] - (isWide ? 54 : 40)}
          text={`${saved} erased`}
          hue="bad"
          look="solid"
          size={isWide ? 16 : 13}
        />
      )}
      {isSplit && <Chip x={width / 2} y={height - 16} text="partition" hue="bad" size={13} />}
      {counts.map(({ heard, hue, isRefused }) => {
        const hasMajority = 2 * heard.length > ids.length;
        const verdict = isPast(heard)
          ? " earlier"
          : hasMajority
            ? ": majority"
            : isRefused
              ? ": too few"
              : "";
        const [x, y] = at(heard[0]!);
        return (
          <Chip
            key={hue}
            x={isWide ? x : hue === "orange" ? 28 : width - 28}
            y={isWide ? y - 52 : height - 16}
            text={`${heard.length} of ${ids.length}${isWide ? verdict : ""}`}
            hue={isPast(heard) ? "gray" : hasMajority ? "good" : isRefused ? "bad" : hue}
            look="solid"
            size={13}
          />
        );
      })}
    </>
  );
}
