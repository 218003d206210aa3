/** Up to four leaves, each with its path to the root and the messages on that path. */
import type { Library } from "../../../../protocols/scatter-gather/library.ts";
import {
  along,
  Arrow,
  At,
  Chip,
  color,
  Envelope,
  Explained,
  Link,
  Token,
  useEnvironment,
  type PictureProps,
  type Point,
  type Traveler,
} from "../../kit/index.ts";
import { Books } from "./Books.tsx";
import { Hedge } from "./Hedge.tsx";
import { Bookcase, LATE, seconds, shardHue, wasHedged } from "./props.tsx";

/** A role-play's choices for a response that arrives. */
export const [MERGE, DISCARD] = ["Merge it and reply", "Discard it"];

/** Draws a query as an envelope, and a response as three books with their scores. */
function Parcel({
  message: { from, to, label, value, progress },
  isWide,
  hasRoom,
  isBrief,
}: {
  readonly message: Traveler;
  readonly isWide: boolean;
  /** Whether its path has room for a label or for scores. */
  readonly hasRoom: boolean;
  /** Whether a response shows only its best hit. */
  readonly isBrief: boolean;
}) {
  const hue = shardHue(Number(value));
  if (to !== "root" || !hasRoom)
    return label === "hedge" && hasRoom ? (
      <>
        <Envelope hue={hue} size={isWide ? 40 : 24} />
        <Chip y={isWide ? -28 : -20} text="hedge" hue={hue} look="solid" size={isWide ? 15 : 13} />
      </>
    ) : (
      <Envelope hue={hue} size={isWide ? 36 : 24} />
    );
  const hits = label.split(", ").map((score) => ({ shard: Number(value), score }));
  if (isBrief)
    return (
      <Explained as="Response: shown as the score of its best hit">
        <Chip text={hits[0]!.score} hue={hue} look="solid" size={isWide ? 22 : 15} />
      </Explained>
    );
  return (
    <>
      <Books hits={hits} isLarge={isWide} />
      {/* The label trails the books, away from the arrowhead, once they're clear of the bookcase. */}
      {isWide && from !== `s${value}` && progress > 0.4 && (
        <Chip y={30} text={`Spare ${value}`} hue={hue} size={13} />
      )}
    </>
  );
}

export interface LeavesProps extends PictureProps<Library> {
  /** Where messages leave the root's desk. */
  readonly desk: Point;
}

export function FewLeaves({ facts, width, height, messages, desk }: LeavesProps) {
  const {
    leaves,
    waits,
    began,
    hedged,
    ended,
    waited,
    hits,
    isBasic = false,
    isCounting = false,
  } = facts;
  const { you, isLab, isForChild, isChallenge } = useEnvironment();
  // A learner who plays the root sees the leaves' state only after the last decision, when a long search is over.
  const isHidden = you !== null && (waited ?? 0) < LATE;
  const isWide = width > 500;
  const [lot, tall] = [(width - 8) / leaves.length, isWide ? 128 : 92];
  const top = height - tall - (isWide ? 21 : 14);
  // On a phone, books stop farther from the desk, where their paths are far enough apart.
  const half = isWide ? 46 : 35;
  const near = isWide ? 0.54 : isBasic ? 0.72 : 0.6;
  // If a leaf is far away, the paths show their round trips until the search begins, and then the bookcases do.
  const trips = leaves.map(({ roundTrip }) => roundTrip);
  const showsTrips = you === null && !isLab && Math.max(...trips) > 2 * Math.min(...trips);
  return leaves.map((leaf, i) => {
    const x = 4 + (i + 0.5) * lot;
    const ends: [Point, Point] = [
      [desk[0] + (x - width / 2) / 5, desk[1]],
      [x, top - 4],
    ];
    // The root can't see a response until it's about to arrive.
    const isKnown = ({ to, progress }: Traveler) => !isHidden || to !== "root" || progress > 0.8;
    const flying = messages.filter(
      (one) =>
        one.fate === "flying" && isKnown(one) && (one.from === leaf.id || one.to === leaf.id),
    );
    const isSpareAsked = wasHedged(waits.at(i - 1), hedged);
    const { original = null, answered, scores = [] } = waits[i] ?? {};
    const [restX, restY] = along(...ends, near);
    // Each path has room for one arrow, and a hedge takes it unless a double count is the subject.
    const hasResponded = waits.some((wait) => wait.isCountedTwice)
      ? original !== null && !waits.at(i - 1)?.isCountedTwice
      : original !== null && original === answered && !isSpareAsked;
    const isFar = leaf.roundTrip >= 1e6;
    const trip = isFar ? seconds(leaf.roundTrip) : `${leaf.roundTrip / 1e3} ms`;
    const pace = isFar ? "slow" : "quick";
    const [tripX, tripY] = along(...ends, 0.72);
    // Books go on top of an envelope that they pass. Only the leading response that the root still needs shows its books.
    const rankOf = ({ to, value }: Traveler) =>
      to !== "root" ? 0 : waits[Number(value) - 1]?.answered === null ? 2 : 1;
    flying.sort((a, b) => rankOf(a) - rankOf(b) || a.progress - b.progress);
    const response = flying.findLast(({ to }) => to === "root");
    return (
      <g key={leaf.id}>
        {hasResponded ? (
          <Arrow from={ends[1]} to={ends[0]} hue={shardHue(i + 1)} width={3.5} gap={5} />
        ) : (
          <path
            opacity={response ? 0 : 1}
            d={`M${ends[0].join(" ")} L${ends[1].join(" ")}`}
            strokeWidth={2.5}
            strokeDasharray="1 8"
            style={{ stroke: color("gray") }}
          />
        )}
        {/* The books stop where the paths get too close, so a dashed arrow shows the rest of their way. */}
        {response && (
          <Arrow
            from={ends[1]}
            to={ends[0]}
            hue={shardHue(Number(response.value))}
            gap={5}
            isDashed
          />
        )}
        <Link a="root" b={leaf.id} from={ends[0]} to={ends[1]} isBare />
        {showsTrips && began === null && (
          <Chip
            x={tripX}
            // The final challenge's short paths would put the label under a crashed leaf's cross.
            y={tripY - (isChallenge && isWide ? 12 : 0)}
            text={isForChild ? pace : `${trip}${isWide ? "\nround trip" : ""}`}
            hue={isFar ? "warning" : "gray"}
            size={isWide ? 16 : 13}
          />
        )}
        {flying.length === 0 && (
          <Hedge facts={facts} index={i} ends={ends} isWide={isWide} isHidden={isHidden} />
        )}
        <At x={x} y={top}>
          <Bookcase
            leaf={leaf}
            hasSpare={!isBasic}
            isSpareAsked={isCounting ? (waits.at(i - 1)?.isCountedTwice ?? false) : isSpareAsked}
            trip={
              showsTrips && began !== null && !isForChild && !isChallenge
                ? `${trip}${isWide ? " round trip" : ""}`
                : null
            }
            wasSlow={began !== null && (original ?? began) - began > LATE}
            width={Math.min(136, lot - 10)}
            height={tall}
            isHidden={isHidden}
          />
        </At>
        {isBasic && (
          <At x={restX} y={restY}>
            <Books
              hits={scores.map((score) => ({ shard: i + 1, score }))}
              kept={ended === null ? null : hits}
              isLarge={isWide}
            />
          </At>
        )}
        {flying.map((message) => {
          const isQuery = message.to === leaf.id;
          const out = isQuery
            ? 0.08 + 0.78 * Math.sqrt(message.progress)
            : 0.86 - (0.86 - near) * message.progress;
          const [left, y] = along(...ends, out);
          return (
            <At key={message.id} x={left} y={y}>
              <Token
                choices={message.to === "root" ? [MERGE, DISCARD] : []}
                x={-half}
                y={-0.55 * half}
                width={2 * half}
                height={1.1 * half}
              >
                <Parcel
                  message={message}
                  isWide={isWide}
                  isBrief={isCounting}
                  hasRoom={isQuery ? flying.length === 1 && out >= near : message === response}
                />
              </Token>
            </At>
          );
        })}
      </g>
    );
  });
}
