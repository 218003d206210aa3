/** The ring algorithm as a running track. Each ID has its own orbit, and leaves a trail as far as it got. */
import type { Track } from "../../../protocols/leader-election/pictures.ts";
import {
  Arrow,
  At,
  Chip,
  color,
  Emblem,
  Explained,
  Link,
  Mark,
  SCENERY,
  Scenery,
  SURFACE,
  Text,
  useEnvironment,
  type Drawing,
  type PictureProps,
  type Point,
} from "../kit/index.ts";
import { Card, Comparison } from "./parts/Cards.tsx";
import {
  describeMembers,
  hasWrongLeader,
  hueOfRank,
  leadersOf,
  rankIn,
  viewerOf,
} from "./parts/members.ts";
import { Moves } from "./parts/Moves.tsx";
import { Bars, Hops, Rules } from "./parts/Notice.tsx";
import { Race } from "./parts/Race.tsx";
import { Seat } from "./parts/Seat.tsx";
import { Stakes } from "./parts/Stakes.tsx";

/** The ring's center and radii, its seats' radius, the gap before its orbits, and their total width. */
const PLANS = {
  large: { cx: 458, cy: 221, rx: 210, ry: 176, seat: 38, gap: 58, orbits: 48 },
  phone: { cx: 185, cy: 184, rx: 152, ry: 114, seat: 22, gap: 34, orbits: 33 },
};
/** Larger rings have dots for seats, and no labels. */
const FEW_SEATS = 12;
/** A discarded ID's trail stops this fraction of a hop early, clear of the next trail's dot. */
const SHORT_BY = 0.2;

function Ring({ facts, width, height, messages, deciding }: PictureProps<Track>) {
  const { isForChild, isLab, you } = useEnvironment();
  const { members, trips, compared, rent } = facts;
  const isWide = width > 500;
  const plan = PLANS[isWide ? "large" : "phone"];
  const { cx, cy, rx, ry } = plan;
  const count = members.length;
  const isCrowd = count > FEW_SEATS;
  const seat = isCrowd ? plan.seat / 7 : plan.seat;
  const orbits = isCrowd ? 0.7 * ry : plan.orbits;
  const orbit = orbits / count;
  /** Returns the point that is `position` seats clockwise from the first one, and `inset` inside the ring. */
  const placeOf = (position: number, inset = 0): Point => {
    const angle = (2 * Math.PI * (position + 0.5)) / count;
    return [cx + (rx - inset) * Math.sin(angle), cy - (ry - inset) * Math.cos(angle)];
  };
  const indexOf = (id: string) => members.findIndex((member) => member.id === id);
  /** Returns the seat at which a node's ID was discarded, or -1. */
  const binOf = (index: number): number => {
    const trip = trips[members[index]!.id];
    return trip?.fate === "discarded" ? (index + trip.hops) % count : -1;
  };
  const insetOf = (rank: number) =>
    (isCrowd ? 1.25 * seat : plan.gap) + (count - rank + 0.5) * orbit;
  const fates = new Set(Object.values(trips).map(({ fate }) => fate));
  const hasDiedOut = [...fates].join() === "discarded" && leadersOf(members).length === 0;
  const viewer = viewerOf(members, you, deciding, hasDiedOut);
  const isGap = (i: number) => viewer === null && members[i % count]!.state === "down";
  const hasBins = !isCrowd && viewer === null;
  const flying = messages.filter(
    ({ fate, from, to }) =>
      fate === "flying" &&
      (viewer === null || to === viewer || (from === viewer && deciding === null)),
  );
  const isAlone = Object.values(trips).filter(({ fate }) => fate === "traveling").length <= 1;
  const font = isWide ? 19 : 13;
  const noun = facts.messages === 1 ? "message" : "messages";
  const goal = facts.goal ? `\n(goal: ${facts.goal})` : "";
  const total = `${facts.messages} Election${isWide ? "\n" : " "}${noun}${goal}`;
  const ballot = isForChild ? "card" : "ID";
  const lost = members.find(({ id }) => trips[id]?.fate === "lost");
  const isWhole = members.every(({ state }) => state !== "down");
  const isStuck =
    (lost !== undefined || hasDiedOut) &&
    flying.length === 0 &&
    viewer === null &&
    leadersOf(members).length === 0;
  const isKnown = viewer === null ? isAlone : deciding === null && compared?.[1] === viewer;
  const hasVerdict = compared && isWhole && !lost && !hasDiedOut && isKnown && !isCrowd;
  return (
    <>
      <Scenery width={width} height={height} rx={12} fill={SCENERY.grass} />
      <ellipse
        cx={cx}
        cy={cy}
        rx={rx}
        ry={ry}
        strokeWidth={seat}
        style={{ fill: SURFACE, stroke: SCENERY.sand }}
      />
      {/* The track is broken on both sides of a crashed node. */}
      {members.map(({ id }, i) => {
        if (!isGap(i)) return null;
        const points = Array.from({ length: 13 }, (_, step) => placeOf(i + (step - 6) / 9.5));
        return (
          <g key={id} strokeLinecap="butt" style={{ fill: "none" }}>
            <polyline
              points={points.join(" ")}
              strokeWidth={seat + 2}
              style={{ stroke: SCENERY.grass }}
            />
            <polyline
              points={points.join(" ")}
              strokeWidth={seat / 8}
              strokeDasharray={`${seat / 5} ${seat / 5}`}
              style={{ stroke: color("bad") }}
            />
          </g>
        );
      })}
      {!isCrowd &&
        members.map(({ id }, i) => {
          const ends = { from: placeOf(i + 0.4), to: placeOf(i + 0.6) };
          return (
            <g key={id}>
              {!isGap(i) && !isGap(i + 1) && !flying.some(({ from }) => from === id) && (
                <Arrow {...ends} width={seat / 11} />
              )}
              <Link a={id} b={members[(i + 1) % count]!.id} {...ends} isBare />
            </g>
          );
        })}
      {members.map(({ id, rank }, i) => {
        const trip = trips[id];
        if (!trip || viewer !== null) return null;
        const flight = messages.find(
          ({ fate, label }) => fate === "flying" && label === `election ${id}`,
        );
        const isBinned = hasBins && (flight ? rankIn(flight.to) > rank : binOf(i) >= 0);
        const reach =
          trip.hops - Math.max(flight ? 1 - flight.progress : 0, isBinned ? SHORT_BY : 0);
        const inset = insetOf(rank);
        const steps = Math.ceil((72 * reach) / count) + 1;
        const points = Array.from({ length: steps + 1 }, (_, step) =>
          placeOf(i + (reach * step) / steps, inset),
        );
        const [[startX, startY], [x, y]] = [points[0]!, points.at(-1)!];
        const paint = color(hueOfRank(rank));
        return (
          <g key={id}>
            {!isCrowd && (
              <path
                d={`M${placeOf(i).join(" ")} L${startX} ${startY}`}
                strokeWidth={2.5}
                strokeDasharray="1 6"
                style={{ stroke: paint }}
              />
            )}
            <polyline
              points={points.join(" ")}
              strokeWidth={Math.max(2.4, 0.6 * orbit)}
              style={{ fill: "none", stroke: paint }}
            />
            <Explained
              as={!isCrowd && "Trail: starts at this dot and shows how far one node’s ID got"}
              forChild={!isCrowd && "Trail: starts here and shows how far one card got"}
            >
              <circle
                cx={startX}
                cy={startY}
                r={0.55 * orbit}
                style={{ fill: SURFACE, stroke: paint }}
                strokeWidth={orbit / 4}
              />
            </Explained>
            {/* Without room for cards, a dot marks each ID that is still traveling. */}
            {trip.fate === "traveling" && isCrowd && (
              <circle cx={x} cy={y} r={isWide ? 9 : 6} style={{ fill: paint, stroke: SURFACE }} />
            )}
            {trip.fate === "lost" && <Mark kind="cross" x={x} y={y} size={0.7 * seat} />}
          </g>
        );
      })}
      {hasBins &&
        members.map(({ id }, i) => {
          // IDs that end at the same seat share one bin, which grows to hold them.
          const insets = members.filter((_, j) => binOf(j) === i).map(({ rank }) => insetOf(rank));
          if (insets.length === 0) return null;
          const [outer, inner] = [Math.min(...insets), Math.max(...insets)];
          const [x, y] = placeOf(i - SHORT_BY, (outer + inner) / 2);
          return (
            <Emblem
              key={id}
              name="wastebasket"
              x={x}
              y={y}
              size={Math.max(17, 0.7 * seat) + 0.8 * (inner - outer)}
            />
          );
        })}
      {members.map((member, i) => {
        const [x, y] = placeOf(i);
        // Dots are too close together to wear a crown, so it goes just outside the ring.
        const [outX, outY] = placeOf(i, -seat - 13);
        // Once a node wins, the hourglasses give way to its crown.
        return (
          <At key={member.id} x={x} y={y}>
            <Seat
              member={member}
              radius={seat}
              side={x < cx - 1 ? -1 : 1}
              marksParticipant={isLab || leadersOf(members).length === 0}
              crownAt={isCrowd ? [outX - x, outY - y] : undefined}
              isHidden={viewer !== null && viewer !== member.id}
            />
          </At>
        );
      })}
      <At x={cx} y={cy}>
        <Moves isWide={isWide} />
      </At>
      {(isCrowd ? [] : flying).map(({ id, from, label, progress }) => {
        // A phone's ring has little room between the seats, so a card moves less there.
        const [x, y] = placeOf(indexOf(from) + 0.42 + (isWide ? 0.16 : 0.04) * progress);
        return (
          <At key={id} x={x} y={y}>
            <Card label={label} font={font} />
          </At>
        );
      })}
      {isStuck && (
        <Chip
          x={cx}
          y={cy}
          text={
            lost
              ? `${lost.id}’s ${ballot}\nis ${isWhole ? "still " : ""}lost!`
              : `No ${ballot}\nis left!`
          }
          hue="bad"
          look="solid"
          size={font + 2}
        />
      )}
      {hasVerdict && (
        <At x={cx} y={cy}>
          <Comparison compared={compared} font={font} />
        </At>
      )}
      <At x={isWide ? 12 : 2} y={isWide ? 16 : 2}>
        <Stakes
          leaders={leadersOf(members)}
          rent={rent}
          isBrief={!isWide}
          isStuck={isStuck}
          failure={hasWrongLeader(members) && !isForChild ? "Wrong leader!" : null}
          isHidden={deciding !== null}
        />
      </At>
      {viewer === null && !isForChild && (
        <>
          <Text
            x={isWide ? 102 : width - 8}
            y={isWide ? 208 : goal ? 24 : 18}
            anchor={isWide ? "middle" : "end"}
            text={total}
            size={isWide ? font + 3 : 13}
          />
          {isWide && you === null && (
            <At x={12} y={252}>
              {isCrowd ? (
                <Bars facts={facts} />
              ) : count <= 6 && members.every(({ id }) => trips[id]) ? (
                <Hops facts={facts} />
              ) : (
                <Rules facts={facts} />
              )}
            </At>
          )}
        </>
      )}
    </>
  );
}

function Picture(props: PictureProps<Track>) {
  return props.height > 250 ? <Ring {...props} /> : <Race {...props} />;
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
    [720, 190],
    [360, 170],
  ],
  describe: ({ facts, deciding }) =>
    facts.members.length > FEW_SEATS
      ? `${facts.members.length} nodes have sent ${facts.messages} messages.`
      : describeMembers(facts.members.filter(({ id }) => deciding === null || id === deciding)),
  Picture,
} satisfies Drawing<Track>;
