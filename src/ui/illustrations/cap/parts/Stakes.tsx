/** What the clients' answers lead to: a meeting in town, a picnic cart, or the last seat at a concert. */
import type { Town } from "../../../../protocols/replicated-store/pictures.ts";
import {
  At,
  Bubble,
  Chip,
  Clickable,
  color,
  EDGE,
  Head,
  hueOf,
  Mark,
  Person,
  SCENERY,
  Scenery,
  tint,
  useEnvironment,
  type Mood,
} from "../../kit/index.ts";
import { Thing } from "./Things.tsx";

export const FRIENDS = ["c1", "c2"];
const PLACES = ["Park", "Zoo", "Lake"];
/** The role-play's choice that sends Bob nowhere. */
export const ERROR = "An error";

interface StakesProps {
  readonly facts: Town;
  readonly width: number;
  readonly height: number;
  /** The replica that is deciding, which can't see where anyone has gone. */
  readonly deciding: string | null;
  /** Whether every error has to appear in town, because the picture draws the clients nowhere else. */
  readonly showsErrors?: boolean;
}

/** Returns whether a client's latest outcome is from the write that stored Zoo, before the story began. */
export const isSetup = (outcome: string | undefined): boolean => outcome === "Saved Zoo";

/** Tells the three stories apart by the values that the replicas hold. */
export function storyOf({ copies }: Town): "meeting" | "cart" | "seat" {
  const values = new Set(copies.flatMap((copy) => copy.values));
  if (values.has("Fries") || values.has("Soda")) return "cart";
  return values.has("Alice") || values.has("Bob") ? "seat" : "meeting";
}

/** Returns whether both clients were promised something, and only one of the promises can be kept. */
export function isBroken(facts: Town): boolean {
  const { c1, c2 } = facts.places;
  if (c1 === undefined || c2 === undefined || c1 === c2) return false;
  // Every story starts at Zoo, so Alice hasn't been misled about it unless a stale read sent her there.
  if (c1 === "Zoo" && !facts.wasStale) return false;
  return storyOf(facts) !== "cart" || !facts.copies.some(({ values }) => values.includes(c1));
}

/** Returns whether AP mode has erased Alice's acknowledged write from every replica, with no stale read so far. */
export const isErased = (facts: Town): boolean =>
  facts.mode === "AP" &&
  !facts.wasStale &&
  isBroken(facts) &&
  !facts.copies.some(({ values }) => values.includes(facts.places["c1"]!));

/** Returns the client whose plan is out of date in CP mode, only because they haven't asked again. */
export function behindIn(facts: Town): string | undefined {
  if (facts.mode !== "CP" || !isBroken(facts)) return undefined;
  const newest = facts.copies.toSorted((a, b) => b.version - a.version)[0]!;
  return FRIENDS.find((id) => !newest.values.includes(facts.places[id]!));
}

/** Returns whether the database has kept both clients on the same plan, even if it had to refuse a write to do so. */
export const isKeptTogether = ({ places, wasStale }: Town): boolean =>
  !wasStale && "c1" in places && places["c1"] === places["c2"];

/** Draws a place's grounds, standing on the origin. */
function Grounds({ place }: { readonly place: string }) {
  const edge = { stroke: EDGE, strokeWidth: 1.5 };
  if (place === ERROR)
    return (
      <>
        <path d="M-3 0 V-24 H3 V0 Z" style={{ ...edge, fill: SCENERY.metal }} />
        <Mark kind="alert" y={-42} size={42} />
      </>
    );
  if (place === "Zoo")
    return (
      <>
        <Thing value={place} y={-22} size={40} />
        <path
          d="M-44 0 V-40 Q0 -82 44 -40 V0 H32 V-36 Q0 -64 -32 -36 V0 Z"
          style={{ ...edge, fill: tint(hueOf(place), 0.5) }}
        />
      </>
    );
  if (place === "Lake")
    return (
      <>
        <ellipse cy={-5} rx={48} ry={11} style={{ ...edge, fill: SCENERY.water }} />
        <Thing value={place} y={-30} size={52} />
      </>
    );
  return (
    <>
      <Thing value={place} x={-26} y={-21} size={42} />
      <Thing value={place} x={26} y={-19} size={38} />
      <Thing value={place} y={-31} size={62} />
    </>
  );
}

function Meeting({ facts, width, height, deciding, showsErrors }: StakesProps) {
  const { places } = facts;
  const ground = height - 23;
  const { you, nodeOf, isForChild } = useEnvironment();
  const refused = FRIENDS.filter((id) => nodeOf(id)?.outcomes?.latest.text === "Refused");
  // Only the learner who plays Bob's replica needs somewhere to drag him for an error.
  const stops = you === facts.copies.at(-1)!.id ? [...PLACES, ERROR] : PLACES;
  // A refused write leaves its client at the old place, but a refused read names no place at all.
  const stranded = refused.filter((id) => !(id in places));
  const scale = Math.min(width / stops.length / 187, (ground - 4) / 66);
  const xOf = (place: string): number => (width * (stops.indexOf(place) + 0.5)) / stops.length;
  // In CP mode, different plans mean only that someone hasn't checked yet.
  const isStoodUp = isBroken(facts) && facts.mode !== "CP" && refused.length === 0;
  const hasMet = isKeptTogether(facts) && FRIENDS.every((id) => !nodeOf(id)?.waitingSince);
  const mood: Mood = hasMet ? "happy" : isStoodUp ? "sad" : "neutral";
  const verdict = hasMet ? "good" : "bad";
  const decided =
    deciding === null && (hasMet || isStoodUp)
      ? PLACES.filter((place) => FRIENDS.some((id) => places[id] === place))
      : [];
  const pitch = width / stops.length;
  // In a low picture, the friends stand above the verdict, which would otherwise hide half of them.
  const lift = decided.length > 0 && height <= 100 ? 28 : 18;
  const hasErrorBubble = showsErrors && width > 500;
  return (
    <>
      <Scenery width={width} height={height} rx={12} fill={SCENERY.sky} />
      <rect y={ground - 4} width={width} height={27} rx={10} style={{ fill: SCENERY.grass }} />
      {decided.map((place) => (
        <rect
          key={place}
          x={xOf(place) - pitch / 2 + 2}
          y={2}
          width={pitch - 4}
          height={height - 4}
          rx={10}
          strokeWidth={3}
          style={{ fill: tint(verdict, 0.25), stroke: color(verdict) }}
        />
      ))}
      {stops.map((place) => (
        <At key={place} x={xOf(place)} y={ground}>
          <Clickable
            subject={{ type: "choice", label: place }}
            x={-56 * scale}
            y={2 - ground}
            width={112 * scale}
            height={height - 4}
          >
            <At scale={scale}>
              <Grounds place={place} />
            </At>
            {!decided.includes(place) && (
              <Chip
                y={11}
                text={place}
                hue={place === ERROR ? "gray" : hueOf(place)}
                look="solid"
                size={13}
              />
            )}
          </Clickable>
        </At>
      ))}
      {isStoodUp && deciding === null && width > 500 && places["c2"] === "Zoo" && (
        <Bubble
          x={xOf("Zoo") - 24 * scale}
          y={ground - 22 * scale}
          side="left"
          text={isForChild ? "Just me!" : "Lunch?"}
          size={13}
        />
      )}
      {FRIENDS.map((id, i) => {
        const place = stranded.includes(id) ? ERROR : (places[id] ?? "");
        if (deciding !== null || !stops.includes(place)) return null;
        return (
          <At
            key={id}
            x={xOf(place) + (i === 0 && stranded.at(-1) !== id ? -68 : 68) * scale}
            y={ground - lift * scale}
          >
            <Person
              id={id}
              size={56 * scale}
              mood={refused.includes(id) ? (hasMet ? "waiting" : "sad") : mood}
            />
            {refused.includes(id) && hasErrorBubble && (
              <Bubble
                x={(i === 0 ? -22 : 22) * scale}
                y={-8 * scale}
                side={i === 0 ? "left" : "right"}
                text={isForChild ? "Not now" : "Error!"}
                hue="warning"
                size={15}
              />
            )}
            {refused.includes(id) &&
              place !== ERROR &&
              (!hasMet || showsErrors) &&
              !hasErrorBubble && (
                <Mark
                  kind="alert"
                  x={(i === 0 ? -26 : 26) * scale}
                  y={-22 * scale}
                  size={22 * scale}
                />
              )}
            {id === behindIn(facts) && !refused.includes(id) && (
              <Chip
                x={(i === 0 ? -18 : 18) * scale}
                y={-50 * scale}
                anchor={i === 0 ? "start" : "end"}
                text="hasn’t asked again"
                hue="warning"
                size={13}
              />
            )}
            {isStoodUp && width > 500 && height > 100 && (
              <Bubble
                y={-26 * scale}
                shift={i === 0 ? 10 : -10}
                text={`${FRIENDS[1 - i]}?`}
                size={13}
              />
            )}
          </At>
        );
      })}
      {decided.map((place) => (
        <Chip
          key={place}
          x={xOf(place)}
          y={ground + 10}
          text={pitch < 110 ? place : `${hasMet ? "Together" : "Alone"} at ${place}`}
          hue={verdict}
          look="solid"
          size={width > 500 ? 15 : 13}
        />
      ))}
    </>
  );
}

/** Draws the cart as Alice's replica has it. An item that she added and that no replica has lies on the floor. */
function Cart({ facts, width, height }: StakesProps) {
  const scale = height / 100;
  const items = facts.copies[0]!.values;
  return (
    <>
      <Scenery width={width} height={height} rx={12} fill={SCENERY.sand} />
      <Chip x={10} y={18} anchor="start" text={`${facts.copies[0]!.id}’s cart`} />
      <At x={width / 2} y={height / 2} scale={scale}>
        {items.map((item, i) => (
          <Thing key={item} value={item} x={46 * (i - (items.length - 1) / 2)} y={-16} size={52} />
        ))}
        <g strokeWidth={3} style={{ fill: "none", stroke: EDGE }}>
          <path d="M-88 -32 H-70 L-50 30 H52 M-63 -10 H66 L54 20 H-53 M-58 5 H60 M-30 -10 V20 M0 -10 V20 M30 -10 V20" />
          <circle cx={-38} cy={40} r={6} />
          <circle cx={42} cy={40} r={6} />
        </g>
        {isBroken(facts) && (
          <At x={130} y={20}>
            <At rotate={70}>
              <Thing value={facts.places["c1"]!} size={48} />
            </At>
            <Mark kind="cross" x={18} y={-28} size={28} />
          </At>
        )}
      </At>
    </>
  );
}

/** Draws a full row, and in its middle the last seat with everyone who has a ticket for it. */
function Seats({ facts, width, height, deciding }: StakesProps) {
  const scale = height / 100;
  const owners = deciding === null ? FRIENDS.filter((id) => id in facts.places) : [];
  const count = Math.floor((width / scale / 2 - 66) / 62);
  const seat = (half: number, fill: string) => (
    <g strokeWidth={1.6} style={{ fill, stroke: EDGE }}>
      <rect x={-half} y={-14} width={2 * half} height={48} rx={12} />
      <rect x={-half - 3} y={24} width={2 * half + 6} height={18} rx={6} />
    </g>
  );
  return (
    <>
      <Scenery width={width} height={height} rx={12} fill={SCENERY.night} />
      <At x={width / 2} y={height / 2} scale={scale}>
        <path d="M-26 -50 H26 L66 50 H-66 Z" style={{ fill: SCENERY.sun }} />
        {Array.from({ length: 2 * count }, (_, i) => (
          <At key={i} x={(i % 2 === 0 ? -1 : 1) * (96 + 62 * Math.floor(i / 2))} opacity={0.6}>
            {seat(24, SCENERY.velvet)}
            <Head look={2 + (i % 6)} y={4} size={34} mood="neutral" />
          </At>
        ))}
        {seat(34, color("purple"))}
        {owners.map((id, i) => (
          <At
            key={id}
            x={38 * (i - (owners.length - 1) / 2)}
            y={-4}
            rotate={28 * (i - (owners.length - 1) / 2)}
          >
            <Person id={id} size={66} mood={owners.length > 1 ? "sad" : "happy"} />
          </At>
        ))}
      </At>
      <Chip
        x={width / 2}
        y={height - 12}
        size={13}
        look="solid"
        {...(owners.length > 1
          ? { text: "Sold twice!", hue: "bad" }
          : { text: "The last seat", hue: "purple" })}
      />
    </>
  );
}

export function Stakes(props: StakesProps) {
  const Story = { meeting: Meeting, cart: Cart, seat: Seats }[storyOf(props.facts)];
  return <Story {...props} />;
}
