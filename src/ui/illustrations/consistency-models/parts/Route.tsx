import type { Party } from "../../../../lessons/consistency-models/illustrations.ts";
import {
  along,
  At,
  Chip,
  Clickable,
  color,
  Emblem,
  Envelope,
  Explained,
  hueOf,
  Link,
  tint,
  Token,
  useEnvironment,
  WHITE,
  type Point,
  type Traveler,
} from "../../kit/index.ts";
import { placeClaim } from "./claims.ts";
import { causesOf, guestOf } from "./causes.ts";

/** A paper airplane is white in both themes. */
const PAPER = { fill: WHITE, stroke: color("gray") };

/** These updates leave out Sat, which every replica has, because “Sun after Sat” would read like a calendar. */
const DAYS = new Set(["Thu", "Fri", "Sun"]);

/** In the final challenge, a link that takes longer than this many µs gets a snail. */
const SLOW_LINK = 200_000;

interface RouteProps {
  readonly a: string;
  readonly b: string;
  readonly from: Point;
  readonly to: Point;
  readonly bend: number;
  readonly facts: Party;
  /** The messages that the picture shows, on any link. */
  readonly news: readonly Traveler[];
  readonly deciding: string | null;
  /** The picture's width, and its layout. */
  readonly width: number;
  readonly arc: number;
  readonly scale: number;
  readonly size: number;
  /** Whether the friends are claiming the van. */
  readonly isVan: boolean;
  /** The food that the third replica is holding back. */
  readonly held: string | undefined;
}

/** Draws a link, and its messages as notes, or as paper airplanes for a child. */
export function Route(props: RouteProps) {
  const { a, b, from, to, bend, facts, news, deciding, width, arc, scale, size, isVan, held } =
    props;
  const { replicas, delay, isLab, model, toSequencer } = facts;
  const { nodeOf, isForChild, isChallenge, isCut, measure } = useEnvironment();
  const isOnRoute = (one: Traveler) => [a, b].every((id) => one.from === id || one.to === id);
  // Once a link heals, whatever it lost is resent.
  const own = news.filter(
    (one) => isOnRoute(one) && (one.fate !== "lost" || isCut(one.from, one.to)),
  );
  const isLocal = b === guestOf(a);
  // A resent copy of a write that has already arrived would suggest that it's still missing.
  const isRepeat = ({ label, to }: Traveler) =>
    !isLab &&
    !isLocal &&
    own.some(
      (one) =>
        one.fate === "arrived" && one.to === to && one.label === label && one.value !== undefined,
    );
  const flying = own.filter((one) => one.fate === "flying" && !isRepeat(one));
  if (isLab) return <Link {...{ a, b, from, to, bend }} messages={flying} hasLabel={false} />;
  // A guest's lost request says more than the numbered writes that are lost on the same link.
  const blocked = own.filter(({ fate, label }) => fate === "lost" && !label.startsWith("#"));
  const ended =
    blocked.length > 0
      ? blocked
      : own.filter(({ fate }) => fate === "lost" || (fate === "arrived" && !isLocal));
  // A resent copy of a write would only repeat the first.
  const notes = flying.filter(
    (one, i) => flying.findIndex(({ label }) => label === one.label) === i,
  );

  // One arrow would tell only half of an exchange of writes.
  const isTwoWay =
    [a, b].every((id) =>
      ended.some((one) => one.from === id && one.fate === "arrived" && one.value !== undefined),
    ) && !isCut(a, b);
  const labelOf = ({ label }: Traveler) =>
    label
      .replace(isForChild ? / ?write| day/ : /(?<=\d) write/, "")
      .replace(/(?:write )?(\w+) Yes/, "$1: Yes")
      .replace(/read (Bob|Carol)$/, isLocal ? "read $1’s entry" : "$&")
      .trim();
  const hueFor = ({ label, value = /(?:^|write )([A-Z]\w*)$/.exec(label)?.[1] }: Traveler) =>
    value === undefined || isVan ? "blue" : hueOf(value);
  // The middle board has no room for a second line, and it never has to wait in these scenes. Stacked runs have no room either.
  const causesFor = (one: Traveler) =>
    isLocal || arc === 0 || one.to === "n2"
      ? ""
      : causesOf(facts, one.label, DAYS.has(one.label) ? ["Sat"] : []);
  const isShort = !isLocal && [a, b].includes("n2");
  // A stacked run's link is too short for a note to stay clear of a handle or a wall.
  const hasEnvelopes = arc === 0 && !isLocal && (delay !== undefined || isCut(a, b));
  // On a phone, a guest's note doesn't fit below a board's claims or its warning.
  const isCramped = width < 500 && (isVan || nodeOf(a)?.view.severity === "warning");
  const placeOf = (one: Traveler) => {
    const usual = hasEnvelopes ? 0.08 : arc > 0 ? 0.14 : 0.25;
    const margin = isLocal || (isShort && causesFor(one)) ? 0.32 : usual;
    // A message on a cut link stops in front of the wall.
    const reached = (isCut(one.from, one.to) ? 0.5 : 1) * one.progress;
    const t = margin + (1 - 2 * margin) * reached;
    const [x, y] = along(from, to, one.from === a ? t : 1 - t, bend);
    return [x, isShort ? Math.min(y, from[1] - 9) : y] as const;
  };
  return (
    <g>
      <Link
        {...{ a, b, from, to, bend }}
        messages={
          flying.length > 0 || isTwoWay || (isVan && !isCut(a, b))
            ? []
            : // The causal database loses only the message, and keeps the write.
              ended.map((one) => ({
                ...one,
                label: model === "Causal" ? "message" : labelOf(one),
              }))
        }
        hasLabel={ended.at(-1)?.fate === "lost"}
      />

      {a === "n1" && (toSequencer?.[b] ?? 0) > SLOW_LINK && (
        <At x={(from[0] + to[0]) / 2} y={along(from, to, 0.5, bend)[1] - 9 * scale}>
          <Emblem name="snail" size={24 * scale} />
        </At>
      )}
      {notes.map((one) => {
        const isForward = one.from === a;
        const [x, y] = placeOf(one);
        const hue = hueFor(one);
        const [causes, text] = [causesFor(one), labelOf(one)];
        // Two notes leave their link only while they pass each other.
        const isCrossing = notes.some(
          (other) => other.from !== one.from && Math.abs(placeOf(other)[0] - x) < 6.2 * size,
        );
        if (isLocal && (arc === 0 || isCramped || (held && a === "n3")))
          return <circle key={one.id} cx={x} cy={y} r={6} style={{ fill: tint(hue, 1) }} />;
        if (hasEnvelopes) return <Envelope key={one.id} x={x} y={y} hue={hue} />;
        const reach =
          Math.max(measure(text, size), causes ? measure(`after ${causes}`, size) : 0) / 2 +
          (isLocal ? 10 : 16);
        const rise = (causes ? 1.2 : 0.6) * size + 7;
        const area = { x: -reach, y: -rise, width: 2 * reach, height: 2 * rise };
        // A tall or low note must clear the boards.
        const lift =
          causes && (isShort || (width < 500 && replicas.length > 2))
            ? 8
            : isCrossing && replicas.length > 2 && !isForward
              ? 12
              : 0;
        // On a phone, a note on the long link must also clear the tall notes below it.
        const isAbove =
          width < 500 &&
          replicas.length > 2 &&
          !isLocal &&
          !isShort &&
          !causes &&
          !isChallenge &&
          model === "Causal";
        const dodge =
          (isForward ? -1.75 : arc > 0 ? 1.3 : 0) + (replicas.length === 2 && arc > 0 ? 1 : 0);
        const [left, top] =
          isVan && !isLocal
            ? placeClaim(one, notes, { a, from, to, bend, isShort }, size)
            : [x, y - (isAbove ? 14 : lift) + (isCrossing ? dodge * size : 0)];
        return (
          <At key={one.id} x={left} y={top}>
            {isForChild && !isLocal && (
              <path
                d={`M${reach + 22} 0 l-28 -10 l6 10 l-6 10 Z h-34`}
                transform={isForward ? undefined : "scale(-1 1)"}
                strokeWidth={1.5}
                style={PAPER}
              />
            )}
            <Clickable subject={{ type: "message", id: one.id }} {...area}>
              <Token choices={one.to === deciding ? [`Apply ${one.value}`] : []} {...area}>
                <Explained
                  as={
                    causes !== "" &&
                    "Dependency: “after” names the earlier writes that an update needs"
                  }
                  forChild={causes !== "" && "After: this news needs other news first"}
                >
                  <Chip
                    text={causes ? `${text}\nafter ${causes}` : text}
                    {...(!isLocal &&
                      !isForChild &&
                      ({ points: isForward ? "right" : "left" } as const))}
                    hue={hue}
                    look="solid"
                    size={size}
                  />
                </Explained>
              </Token>
            </Clickable>
          </At>
        );
      })}
    </g>
  );
}
