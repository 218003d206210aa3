/** The shop floor: a customer, five workers at their desks, and the calls and reports that they send. */
import type { Activity, Shop } from "../../../../protocols/observability/evidence.ts";
import {
  along,
  Arrow,
  At,
  Bubble,
  Chip,
  Clickable,
  EDGE,
  Emblem,
  Envelope,
  Explained,
  hueOf,
  Link,
  Mark,
  Person,
  SCENERY,
  Speech,
  Text,
  useEnvironment,
  type Mood,
  type Point,
  type Traveler,
} from "../../kit/index.ts";
import { delayOf } from "./delays.ts";
import { TRACE_ID } from "./Notes.tsx";
import { lookOf, useReactions, type Reaction } from "./workers.ts";

/** Where everyone stands, as fractions of the floor. */
const SPOTS: Readonly<Record<string, Point>> = {
  c1: [0.075, 0.62],
  web: [0.3, 0.55],
  cart: [0.57, 0.3],
  db: [0.88, 0.3],
  pay: [0.57, 0.79],
  bank: [0.88, 0.79],
};

/** In the lab, both customers share the left edge. */
const LAB_SPOTS: typeof SPOTS = { ...SPOTS, c1: [0.07, 0.31], c2: [0.07, 0.79] };

interface CustomerProps {
  /** The mood to show in place of a reaction to each order. */
  readonly steadyMood: Mood | undefined;
  readonly id: string;
  readonly isWide: boolean;
  readonly isLab: boolean;
}

/** Draws a customer, centered on the origin. A narrow picture has no room for two speech bubbles. */
function Customer({ id, steadyMood, isWide, isLab }: CustomerProps) {
  const size = !isWide ? 42 : isLab ? 56 : 76;
  const [name, bubble] = isLab ? [size / 2 + 8, size / 2 + 2] : isWide ? [50, 42] : [31, 24];
  const person = (
    <>
      <Person id={id} size={size} mood={steadyMood} />
      <Text y={name} text={id} />
    </>
  );
  return (
    <>
      {isLab ? (
        <Clickable
          subject={{ type: "node", id }}
          x={-25}
          y={-size / 2 - 2}
          width={50}
          height={size + 20}
        >
          {person}
        </Clickable>
      ) : (
        person
      )}
      {!steadyMood && (isWide || !isLab) && (
        <Speech id={id} y={-bubble} shift={isWide ? 8 : 10} max={isWide ? 100 : 56} size={13} />
      )}
    </>
  );
}

interface DeskProps extends Reaction {
  readonly service: Shop["services"][number];
  readonly isWide: boolean;
  readonly hasTag: boolean;
  readonly activity: Activity | undefined;
  readonly isDeciding: boolean;
  readonly isLab: boolean;
}

/** Draws a service as a worker behind a desk, with the tag of its latest span. Its face never gives away a bug. */
function Desk(props: DeskProps) {
  const { service, mood, says, verdict, activity, isWide, hasTag, isDeciding, isLab } = props;
  const { id, emblem } = service;
  const { nodeOf, isCut } = useEnvironment();
  const view = nodeOf(id)?.view;
  // The lesson makes the learner find faults in the evidence, but in the lab, they're the learner's own doing.
  const isDown = isLab && nodeOf(id)?.status === "crashed";
  const isMuted = !isDeciding && isCut(id, "ops");
  const [half, size] = isWide ? [50, 58] : [35, 36];
  const tag = hasTag && !isMuted ? view?.rows?.[0] : undefined;
  // A narrow picture has room for only a short remark, under the desk.
  const caption = view?.caption ?? (!isWide && says && says.length < 10 ? says : undefined);
  const bubble =
    id === "web"
      ? { x: -half / 3, y: -size }
      : service.calls.length > 0
        ? ({ x: 12, y: -45, side: "right" } as const)
        : ({ x: -42, y: -34, side: "left" } as const);
  return (
    <Clickable
      subject={{ type: "node", id }}
      x={-half - 4}
      y={-size + 2}
      width={2 * half + 8}
      height={size + 24}
    >
      {(verdict || activity === "working") && (
        <ellipse
          cy={10 - size / 2}
          rx={1.2 * half}
          ry={0.75 * size}
          style={{ fill: SCENERY.sun }}
        />
      )}
      <Person
        id={id}
        look={lookOf(id)}
        mood={isDown ? "asleep" : mood}
        shirt={isDown ? "gray" : "blue"}
        x={-half / 3}
        y={4 - size / 2}
        size={size}
      />
      <Emblem name={emblem} x={half / 1.9} y={-size / 4} size={size / 1.8} />
      <rect
        x={-half}
        width={2 * half}
        height={21}
        rx={4}
        strokeWidth={1.6}
        style={{ fill: isDown ? SCENERY.stone : SCENERY.wood, stroke: EDGE }}
      />
      <Text y={11} text={id} size={isWide ? 15 : 13} />
      {tag && (
        <Explained as={TRACE_ID}>
          <Chip
            y={33}
            text={tag.text ?? ""}
            hue={hueOf(tag.value)}
            look={tag.pending ? "open" : "solid"}
            size={13}
          />
        </Explained>
      )}
      {activity && !hasTag && (
        <Chip
          y={33}
          text={activity}
          hue={activity === "working" ? "blue" : "gray"}
          look={activity === "working" ? "solid" : "soft"}
          size={13}
        />
      )}
      {isDown && <Mark kind="cross" x={half - 4} y={12 - size} />}
      {isMuted && (
        <Clickable
          subject={{ type: "link", from: id, to: "ops" }}
          x={-44}
          y={20}
          width={88}
          height={26}
        >
          <Chip y={33} text={isWide ? "can’t report" : "cut off"} hue="bad" size={13} />
        </Clickable>
      )}
      {verdict && !isMuted && (
        <Chip y={34} text={verdict} hue="indigo" look="solid" size={isWide ? 15 : 13} />
      )}
      {!tag && !isMuted && !isDown && !verdict && caption && (
        <Chip y={33} text={caption} hue="indigo" size={13} />
      )}
      {says && isWide && !isDown && <Bubble {...bubble} text={says} />}
    </Clickable>
  );
}

interface FloorProps {
  readonly facts: Shop;
  readonly messages: readonly Traveler[];
  readonly isDeciding: boolean;
  readonly width: number;
  readonly height: number;
  /** The left edge of the board, where the reports go. */
  readonly boardX: number;
}

export function Floor({ facts, messages, isDeciding, width, height, boardX }: FloorProps) {
  const { services, evidence, isLab } = facts;
  const reactionOf = useReactions(facts);
  const { you, nodeOf, plan, isCutEitherWay } = useEnvironment();
  const isWide = width > 500;
  const half = isWide ? 52 : 36;

  const hasTags = evidence.type === "notes" && evidence.hasTags;
  const carried = !isWide && hasTags && evidence.tracks.length === services.length && evidence.tag;
  const isFixed = facts.buggy !== null && facts.rolledBack === facts.buggy;
  const hasIncident = !isLab && !isFixed && nodeOf("ops")?.stateName === "alerting";
  // A scene fast-forwards through its traffic, so a reaction to each order would flicker.
  const mood = hasIncident ? "worried" : isFixed ? "happy" : "neutral";
  const steadyMood = facts.hasTraffic && !isLab ? mood : undefined;
  const errors = evidence.type === "counts" && evidence.counter === "errors" ? evidence.counts : [];
  const isFailing = ([a, b]: readonly [string, string]) =>
    !isCutEitherWay(a, b) &&
    [a, b].every((id) => errors[services.findIndex((one) => one.id === id)]);
  const spots = isLab ? LAB_SPOTS : SPOTS;
  const customers = isLab ? ["c1", "c2"] : ["c1"];
  const at = (id: string): Point => [
    spots[id]![0] * width,
    spots[id]![1] * height - (isWide ? 6 : 12),
  ];
  // A fast-forwarded message would flicker, or look like a clue. A single order keeps each call's arrow.
  const flying = you
    ? []
    : messages.filter(({ fate, label, from }) =>
        fate === "arrived"
          ? evidence.type === "notes" && (label.startsWith("call") || customers.includes(from))
          : fate === "lost" || (!hasIncident && (!steadyMood || hasTags)),
      );
  // A message has its trace's color only while the picture shows trace IDs.
  const drawn = hasTags ? flying : flying.map((message) => ({ ...message, value: undefined }));
  const pairs = [
    ...customers.map((id) => [id, "web"] as const),
    ...services.flatMap(({ id, calls }) => calls.map((callee) => [id, callee] as const)),
  ];
  const startOf = (a: string, b: string): Point =>
    customers.includes(a)
      ? [at(a)[0] + (isLab ? 28 : half / 2), isLab ? at(a)[1] : at(b)[1] + 10]
      : [at(a)[0] + half, at(a)[1] + 10];
  return (
    <>
      {/* Each report goes down between the desks, and then along the board to its note. */}
      {flying
        .filter(({ to, fate }) => to === "ops" && fate === "flying" && evidence.type === "notes")
        .map(({ id, from, progress }) => {
          const share = (services.findIndex((one) => one.id === from) + 0.5) / services.length;
          const [deskX, deskY] = at(from);
          const corner: Point = [deskY < height / 3 ? deskX - half - 14 : deskX, height + 12];
          const [x, y] =
            progress < 0.7
              ? along([corner[0], deskY + 32], corner, progress / 0.7)
              : along(
                  corner,
                  [boardX + share * (width - boardX), corner[1]],
                  (progress - 0.7) / 0.3,
                );
          return <Envelope key={id} x={x} y={y} hue="indigo" size={isWide ? 30 : 20} />;
        })}
      {customers.map((id) => (
        <At key={id} x={at(id)[0]} y={at(id)[1]}>
          <Customer id={id} steadyMood={steadyMood} isWide={isWide} isLab={isLab} />
        </At>
      ))}
      {services.map((service) => (
        <At key={service.id} x={at(service.id)[0]} y={at(service.id)[1]}>
          <Desk
            service={service}
            {...reactionOf(service.id)}
            isWide={isWide}
            hasTag={hasTags}
            activity={facts.activities?.[service.id]}
            isDeciding={isDeciding}
            isLab={isLab}
          />
        </At>
      ))}
      {pairs
        .filter(([, b]) => delayOf(b, plan) > 0)
        .map(([a, b]) => {
          const [x, y] = along(startOf(a, b), [at(b)[0] - half, at(b)[1] + 10], 0.5);
          return <Emblem key={b} name="snail" x={x} y={y - 20} size={30} />;
        })}
      {/* A narrow link has no room for a label, so the trace ID goes beside it. */}
      {carried &&
        pairs
          .slice(customers.length)
          .map(([a, b]) => (
            <Chip
              key={b}
              x={at(b)[0] - half - (a === "web" ? 31 : 21)}
              y={at(b)[1] + (a === "web" ? 10 : -6)}
              text={carried.id}
              hue={hueOf(carried.ink)}
              size={13}
            />
          ))}
      {pairs.filter(isFailing).map(([a, b]) => (
        <Explained key={b} as="Red arrow: an error spreads to the caller">
          <Arrow from={[at(b)[0] - half, at(b)[1] + 10]} to={startOf(a, b)} hue="bad" width={5} />
        </Explained>
      ))}
      {pairs.map(([a, b]) => (
        <Link
          key={`${a} ${b}`}
          a={a}
          b={b}
          from={startOf(a, b)}
          to={[at(b)[0] - half, at(b)[1] + 10]}
          messages={drawn}
          hasLabel={hasTags && isWide}
          isBare={isFailing([a, b])}
        />
      ))}
    </>
  );
}
