/** The replicas between Alice and Bob, with the partition, the messages, and the majority that each request has. */
import type { Town } from "../../../../protocols/replicated-store/pictures.ts";
import {
  along,
  At,
  Chip,
  color,
  Emblem,
  Explained,
  FAINT,
  hueOf,
  Mark,
  Deadline,
  useEnvironment,
  type Point,
  type Traveler,
} from "../../kit/index.ts";
import { borderBetween, type Segment } from "./border.ts";
import { Group } from "./Group.tsx";
import { Mail } from "./Mail.tsx";
import { Replica } from "./Replica.tsx";
import { FRIENDS, isBroken, isErased, storyOf } from "./Stakes.tsx";
import { Crack, Thing } from "./Things.tsx";

/** The replicas' places, as fractions of the area. They leave room for a crack on either side of the top one. */
const WIDE: readonly Point[] = [
  [0.26, 0.47],
  [0.35, 0.82],
  [0.5, 0.19],
  [0.65, 0.82],
  [0.74, 0.47],
];
const NARROW: readonly Point[] = [
  [0.155, 0.49],
  [0.3, 0.83],
  [0.5, 0.36],
  [0.7, 0.83],
  [0.87, 0.49],
];

/** The size of the wide picture's top corners, which hold the mode and the guarantees. */
const CORNER = 240;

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
  readonly time: number;
  readonly messages: readonly Traveler[];
  readonly deciding: string | null;
}

const linkOf = ({ from, to }: Traveler): string => [from, to].toSorted().join();
const lastOnEachLink = (messages: readonly Traveler[]): Traveler[] => [
  ...new Map(messages.map((one) => [linkOf(one), one])).values(),
];

export function Network({ facts, width, height, time, messages, deciding }: NetworkProps) {
  const { isCut, isForChild, nodeOf, you } = useEnvironment();
  const isWide = width > 500;
  const copies = facts.copies.slice(0, WIDE.length);
  const ids = copies.map(({ id }) => id);
  const at = placesIn(facts, width, height);
  const near = ids.filter((id) => id === ids[0] || !isCut(ids[0]!, id)).length;
  const lean = 2 * near < ids.length ? -1 : 1;
  const crack: Segment = [
    [width * (0.5 + lean * (isWide ? 0.155 : 0.25)), isWide ? 4 : 0.25 * height],
    [width * (0.5 - lean * (isWide ? 0.01 : 0.03)), height - 14],
  ];
  // A learner who plays Bob's replica can't tell a partition from a crash.
  const isInTheDark = deciding === ids.at(-1);
  const everyone = [...ids, ...FRIENDS];
  const isFar = (id: string): boolean => id !== ids[0] && isCut(ids[0]!, id);
  const isSplit = everyone.some(isFar) && !isInTheDark;
  // The lesson's own partitions are straight, but the learner can draw any other.
  const isStraight =
    Math.abs(2 * near - ids.length) === 1 &&
    everyone.every((id, i) => isFar(id) === (i >= near && id !== "c1"));
  const cracks = !isSplit
    ? []
    : isStraight
      ? [crack]
      : borderBetween(
          everyone.filter((id) => !isFar(id)).map(at),
          everyone.filter(isFar).map(at),
          [width, height],
          isWide ? CORNER : 0,
        );
  // A decision pauses just before the replies arrive, so they already count.
  const arriving = messages
    .filter(({ to, fate, progress }) => to === deciding && fate === "flying" && progress > 0.5)
    .map(({ from }) => from)
    .filter((id) => ids.includes(id) && !isCut(id, deciding!));
  const isDown = (id: string): boolean => nodeOf(id)?.status === "crashed";
  const counts = FRIENDS.flatMap((client, i) => {
    const count = facts.counts[client];
    const isKnown = count && (deciding ?? count.heard[0]) === count.heard[0];
    if (!isKnown || facts.mode !== "CP" || isDown(count.heard[0]!)) return [];
    // The first scene counts only Alice's write, until Bob asks.
    if (facts.isIntroduction && facts.counts["c2"]) return [];
    // The write that stored the first value happened before the story began.
    if (count.phase === "store" && copies.every(({ version }) => version <= 1)) return [];
    const heard = [...new Set([...count.heard, ...arriving])];
    return [{ ...count, heard, hue: i === 0 ? "orange" : "blue" } as const];
  });
  /** Returns whether a crash or a partition has broken up a majority since its request finished. */
  const isPast = (heard: readonly string[]): boolean =>
    2 * heard.length > ids.length && heard.some((id) => isDown(id) || isCut(heard[0]!, id));
  const known = [deciding, ...counts.flatMap(({ heard }) => heard)];
  const shown = messages.filter(
    ({ from, to, fate, label, progress }) =>
      // A replica that is deciding sees only what it sent and what is about to reach it.
      (deciding === null || from === deciding || (to === deciding && progress > 0.5)) &&
      (fate === "flying" || (fate === "lost" && isSplit && isCut(from, to))) &&
      !(isInTheDark && isCut(from, to)) &&
      (label !== "Heartbeat" || from === ids[0]),
  );
  const isHidden = (id: string): boolean =>
    deciding !== null &&
    !known.includes(id) &&
    !shown.some(({ from, to }) => from === id && !isCut(from, to));
  const isMeeting = storyOf(facts) === "meeting";
  const isConflict = facts.mode === "AP" && isBroken(facts) && !facts.wasStale;
  // Versions matter only when two writes conflict, or when a replica compares the replies of a majority.
  const hasNewer = copies.some(({ version }) => version > 1);
  const hasVersions =
    isInTheDark ||
    (!isForChild &&
      isMeeting &&
      (isConflict || (facts.mode === "CP" && hasNewer && !facts.isIntroduction)));
  const primaries = ids.filter((id) => nodeOf(id)?.view.role === "primary" && !isDown(id));
  const isSplitBrain = primaries.length > 1;
  const isSettled = (id: string): boolean =>
    isSplitBrain || counts.some(({ heard }) => heard[0] === id && 2 * heard.length > ids.length);
  const isOver = facts.mode === "CP" && FRIENDS.every((id) => !nodeOf(id)?.waitingSince);
  const lastLoser = shown.findLast(({ fate }) => fate === "lost")?.from;
  const isLeftover = ({ fate, from, to, value }: Traveler): boolean =>
    fate === "lost"
      ? facts.mode === "AP" && from !== lastLoser
      : isOver &&
        (value === undefined ||
          copies.some(({ id, values }) => id === to && values.includes(value)));
  // Acknowledgments, and losses that no longer matter, would be clutter.
  const relevant = shown
    .filter(({ from, to, label }) => !/^ack/i.test(label) && !(isCut(from, to) && isSettled(from)))
    .filter((one) => !isLeftover(one));
  // Each link shows only its latest message, but a value that is already on its way finishes its trip first.
  const underway = relevant.filter(({ fate, value }) => fate === "flying" && value !== undefined);
  const latest = lastOnEachLink([...relevant, ...underway.toReversed()]);
  const groups = isSplitBrain
    ? primaries.slice(0, 2).map(
        (primary, i) =>
          ({
            heard: ids.filter((id) => id === primary || !isCut(primary, id)),
            hue: i === 0 ? "orange" : "blue",
          }) as const,
      )
    : counts;
  // A value that has arrived leaves an arrow, except within a majority, which has a patch.
  const deliveries = lastOnEachLink(
    messages.filter(
      ({ fate, value }) => fate === "arrived" && value !== undefined && deciding === null,
    ),
  )
    .filter(
      (one) => !latest.some((other) => linkOf(other) === linkOf(one)) && !isCut(one.from, one.to),
    )
    .filter(
      ({ from, to }) =>
        FRIENDS.includes(to) ||
        (facts.mode !== "CP" &&
          copies.some(({ id, values }) => id === from && values.length === 1)),
    )
    .map(({ from, to, value }) => ({ from, to, hue: hueOf(value!) }));
  const level = at("n1")[1];
  const distant = isSplit || deciding !== null ? [] : facts.distant;
  // A read overwrites the old copies that it finds, so the slow-link scene keeps their answers in view.
  const read = counts.find(({ isWrite, heard }) => !isWrite && 2 * heard.length > ids.length);
  const had = read && distant.length > 0 ? read.had : {};
  // Once both majorities are complete, the links give way to the replica that they share.
  const isComparing = Object.keys(had).length > 0;
  const isShared = (id: string): boolean =>
    isComparing && counts.length > 1 && counts.every(({ heard }) => heard.includes(id));
  return (
    <>
      {deciding === null && !isComparing && (
        <path
          d={ids
            .flatMap((a, i) =>
              ids
                .slice(i + 1)
                .filter((b) => !isCut(a, b))
                .map((b) => `M${at(a).join()} L${at(b).join()}`),
            )
            .join(" ")}
          strokeWidth={1.5}
          opacity={0.7}
          style={{ stroke: FAINT }}
        />
      )}
      {groups.map(({ heard, hue }, i) => (
        <Group
          key={hue}
          points={heard.map(at)}
          hue={hue}
          isWide={isWide}
          isPast={isPast(heard)}
          shared={heard.map((id) => i > 0 && groups[0]!.heard.includes(id))}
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
      {cracks.map(([from, to], i) => (
        <Crack
          key={i}
          from={from}
          to={to}
          {...(!isStraight && {
            zigzags: Math.ceil(Math.hypot(to[0] - from[0], to[1] - from[1]) / 26),
          })}
        />
      ))}
      {(isComparing ? [] : distant).map((id) => {
        const [x, y] = along(at("n1"), at(id), 0.5);
        return (
          <g key={id}>
            <path
              d={`M${at("n1").join()} L${at(id).join()}`}
              strokeWidth={3}
              style={{ stroke: FAINT }}
            />
            <Explained
              as="Slow link: a message takes a second or more"
              forChild="Snail: airplanes are slow here"
            >
              <Emblem
                name="snail"
                {...(id === ids.at(-1)
                  ? { x, y: y + (isWide ? -16 : 20) }
                  : { x: x + (isWide ? -48 : 38), y: y + (isWide ? 12 : -2) })}
                size={isWide ? 32 : 24}
              />
            </Explained>
          </g>
        );
      })}
      <Mail messages={latest} deliveries={deliveries} at={at} cracks={cracks} isWide={isWide} />
      {copies.map((copy) => (
        <At key={copy.id} x={at(copy.id)[0]} y={at(copy.id)[1]}>
          {isShared(copy.id) && (
            <rect
              {...(isWide
                ? { x: -62, y: -53, width: 124, height: 106, rx: 26 }
                : { x: -46, y: -37, width: 92, height: 74, rx: 18 })}
              strokeWidth={4}
              style={{ fill: "none", stroke: color("good") }}
            />
          )}
          <Replica
            copy={copy}
            isWide={isWide}
            isHidden={isHidden(copy.id)}
            // The current versions would compete with the old answers.
            hasVersion={hasVersions && !isComparing}
            hasWriter={isConflict}
            isCareful={facts.mode === "CP"}
          />
          {had[copy.id] && (
            <Explained
              as="Had: the replica’s copy when it answered the read"
              forChild="Had: what the note said before"
            >
              <Chip
                // On a phone, the count is under Bob's replica.
                y={isWide ? 46 : copy.id === ids.at(-1) ? -39 : 34}
                text={`${isShared(copy.id) && !isForChild ? "in both, " : ""}had ${had[copy.id]}`}
                hue={isShared(copy.id) ? "good" : hueOf(had[copy.id]!)}
                look={isShared(copy.id) ? "solid" : "soft"}
                size={isWide ? 15 : 13}
              />
            </Explained>
          )}
          {deciding === null && (
            <Deadline
              as="Timeout: how much longer this replica will wait"
              timer="patience"
              shownBelow={0.6}
              id={copy.id}
              time={time}
              // An animal's face takes the left corner.
              x={(isForChild ? 1 : -1) * (isWide ? 48 : 38)}
              y={isWide ? -28 : -24}
              size={isWide ? 28 : 22}
            />
          )}
        </At>
      ))}
      {deciding === null && isErased(facts) && (
        <Chip
          x={at("n1")[0] + (isWide ? 0 : 16)}
          y={at("n1")[1] - (isWide ? 68 : 44)}
          text={`${facts.places["c1"]} erased${hasVersions && isWide ? `:\n${copies[0]!.by} wins the tie` : ""}`}
          hue="bad"
          look="solid"
          size={isWide ? 16 : 13}
        />
      )}
      {deciding === null && isErased(facts) && isWide && (
        <At x={at("n1")[0] - 96} y={at("n1")[1] - 66}>
          <At rotate={-75}>
            <Thing value={facts.places["c1"]!} size={46} />
          </At>
          <Mark kind="cross" x={14} y={-14} size={20} />
        </At>
      )}
      {isSplit && isStraight && (
        <Chip x={width / 2} y={height - 16} text="partition" hue="bad" size={13} />
      )}
      {counts.map(({ heard, hue, phase, isRefused }) => {
        const hasMajority = deciding === null && 2 * heard.length > ids.length;
        const verdict = isPast(heard)
          ? " earlier"
          : hasMajority
            ? ": majority"
            : isRefused
              ? ": too few"
              : phase === "store"
                ? `: ${isForChild ? "telling" : "saving"}`
                : deciding === null
                  ? ": asking"
                  : "";
        const [x, y] = at(heard[0]!);
        return (
          <Explained
            key={hue}
            as="Count: the shaded replicas, which answered this request"
            forChild="Count: how many animals answered"
          >
            <Chip
              x={isWide ? x : hue === "orange" ? 30 : width - 30}
              y={isWide ? y - 57 : level + (heard[0] === you ? 64 : 42)}
              text={`${heard.length} of ${ids.length}${isWide ? verdict : ""}`}
              hue={isPast(heard) ? "gray" : hasMajority ? "good" : isRefused ? "warning" : hue}
              look="solid"
              size={13}
            />
          </Explained>
        );
      })}
    </>
  );
}
