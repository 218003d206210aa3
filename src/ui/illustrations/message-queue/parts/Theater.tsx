/** The fans who wait outside, the door, and the fans who got in. */
import type { Fan, Mailroom } from "../../../../protocols/message-queue/mailroom.ts";
import {
  At,
  Bubble,
  Chip,
  color,
  Emblem,
  Explained,
  Head,
  hueOf,
  Mark,
  Person,
  SCENERY,
  Scenery,
  SURFACE,
  Text,
  tint,
  useEnvironment,
  type Hue,
  type Mood,
} from "../../kit/index.ts";
import { Bandstand, Door, Skyline, Table } from "./Backdrops.tsx";
import { isRescued } from "./endings.ts";

const STATES: Record<Fan["state"], { mood: Mood; text: string; hue: Hue }> = {
  waiting: { mood: "neutral", text: "waiting", hue: "gray" },
  rejected: { mood: "worried", text: "not now", hue: "warning" },
  dead: { mood: "worried", text: "set aside", hue: "warning" },
  lost: { mood: "sad", text: "no ticket", hue: "bad" },
  inside: { mood: "happy", text: "1 ticket", hue: "good" },
};

/** The fans whose names the kit doesn't know, listed by the number of their look. */
const LOOKS = [
  "Pam Kim Dot Ava",
  "Raj Yan Ted",
  "Ida Sue Meg Liz Joy",
  "Cal Oli Tom Abe Kai",
  "Uma Nia Tia",
  "Gus Ned Wes Rob Zac",
  "Dee Val Bea Pia Viv",
  "Lee Ray Ian Vic",
];

/** These fans keep their look’s own shirt. The others share those looks, so they wear other colors. */
const REGULARS = new Set(["Ann", "Ben", "Cal", "Dee", "Eli", "Fay", "Mia", "Ned"]);

/** Picks a fan's look, so that it's the same in every picture. */
export const lookOfFan = (name: string): number =>
  Math.max(
    0,
    LOOKS.findIndex((names) => names.includes(name)),
  );

/** Returns what a fan who is alone on one side of the door says, if anything. */
function remarkOf(crowd: readonly Fan[], { fans, dead }: Mailroom): string | null {
  const [fan, other] = crowd;
  if (!fan || other) return null;
  if (fan.tickets > 1) return "But I only\nbought one!";
  if (fan.state === "lost") return "But I paid!";
  if (fan.state === "dead") return "Can I talk to\na human?";
  if (fan.isOvertaken) return "Hey, I was\nhere first!";
  if (fan.tickets === 0) return null;
  if (dead?.some(({ name }) => name === fan.name)) return "Failed? I’m in\nthe front row!";
  if (fans.some(({ state }) => state === "dead")) return "Finally,\nmy turn!";
  return fans.filter(({ isOvertaken }) => isOvertaken).length > 1 ? "Line?\nWhat line?" : null;
}

interface GuestProps {
  readonly fan: Fan;
  /** The width that the fan may take up. The more there is, the more is said about them. */
  readonly room: number;
  readonly height: number;
  /** Whether the queue or the fan's own job is stuck, which worries a fan who waits. */
  readonly isStalled: boolean;
  /** Whether a small fan's name also says how many tickets they got, if that's too many. */
  readonly showsCount: boolean;
  /** The number of rows in the fan's crowd. */
  readonly rows: number;
  /** Whether the fan's ticket survived a worker's crash. */
  readonly isSaved: boolean;
}

function Guest({
  fan: { name, state, tickets, isOvertaken },
  room,
  height,
  isStalled,
  showsCount,
  rows,
  isSaved,
}: GuestProps) {
  const look =
    tickets > 1
      ? ({ mood: "worried", text: `${tickets} tickets`, hue: "bad" } as const)
      : STATES[state];
  const mood: Mood = (isStalled || isOvertaken) && state === "waiting" ? "worried" : look.mood;
  const who = {
    id: name,
    look: lookOfFan(name),
    mood,
    shirt: REGULARS.has(name) ? undefined : hueOf(name),
  };
  const bust = Math.min(height - 29, 1.15 * room);
  // A fan in a crowd has no room for a label, so a cross shows that their job is gone.
  const cross = (x: number, y: number, size: number) =>
    state === "lost" && (
      <Explained
        as="Lost job: this fan will never get a ticket"
        forChild="Red X: this order got lost"
      >
        <Mark kind="cross" x={x} y={y} size={size} />
      </Explained>
    );
  if (room < 32 || rows > 1) {
    const head = Math.min(32, 0.8 * room, height / rows - 6);
    return (
      <>
        <Head {...who} y={-height / 2} size={head} />
        {cross(0.35 * head, 0.35 * head - height / 2, 0.65 * head)}
      </>
    );
  }
  if (room < 130)
    return (
      <>
        <Person {...who} y={-21 - bust / 2} size={bust} />
        {cross(0, -21 - 0.1 * bust, Math.max(18, 0.36 * bust))}
        <Text
          y={-10}
          text={showsCount && tickets > 1 ? `${name} ×${tickets}` : name}
          size={13}
          hue={state === "waiting" ? undefined : look.hue}
        />
      </>
    );
  const size = Math.min(80, height - 8);
  const card = Math.min(room, 156);
  const x = 0.375 * size - card / 2 + 6;
  const text = card / 2 - 42;
  const isMarked = isSaved || look.hue === "bad";
  return (
    <>
      {/* The card ties the name to its fan, who might have a neighbor just as close. */}
      <rect
        x={2 - card / 2}
        y={-size - 2}
        width={card - 4}
        height={size + 2}
        rx={8}
        opacity={isMarked ? 1 : 0.4}
        strokeWidth={3}
        style={
          isMarked ? { fill: tint(look.hue, 0.2), stroke: color(look.hue) } : { fill: SURFACE }
        }
      />
      <Person {...who} x={x} y={-size / 2} size={size} />
      {Array.from({ length: Math.min(3, tickets) }, (_, i) => (
        <Emblem
          key={i}
          name="ticket"
          x={text + 26 * (i - (Math.min(3, tickets) - 1) / 2)}
          y={-0.5 * height - 21}
          size={0.5 * height - 12}
        />
      ))}
      <Text x={text} y={-35} text={name} weight={800} />
      <Chip
        x={text}
        y={-13}
        text={isSaved ? "rescued" : look.text}
        hue={look.hue}
        look={isMarked ? "solid" : "soft"}
        size={13}
      />
    </>
  );
}

const MAX_OUTSIDE = 16;
/** A larger crowd stands in at least two rows. */
const MAX_ABREAST = 10;
/** The room that a head needs in the crowd. */
const SEAT = 16;
/** The height of the captions in the lab. */
const CAPTION = 16;

/** Draws a crowd as three faces and a count, from the middle of its left edge. */
function Audience({ count, width }: { readonly count: number; readonly width: number }) {
  return (
    <>
      {[0, 1, 2].map((look) => (
        <Head
          key={look}
          look={look}
          mood="happy"
          x={width * (0.12 + 0.16 * look)}
          size={0.135 * width}
        />
      ))}
      <Text
        x={0.76 * width}
        text={`+${count - 3} more`}
        size={width > 200 ? 24 : 14}
        weight={800}
      />
    </>
  );
}

interface TheaterProps {
  readonly facts: Mailroom;
  readonly width: number;
  readonly height: number;
  readonly isUnseen: boolean;
}

/** Draws the strip from its top left corner. A fan glides through the door on getting a ticket. */
export function Theater({ facts, width, height, isUnseen }: TheaterProps) {
  const { fans, admitted, queue, capacity, desks, isLab } = facts;
  const tall = isLab ? height - CAPTION : height;
  const waiting = fans.filter(({ state }) => state === "waiting" || state === "rejected").length;
  const hasLost = fans.some(({ state }) => state === "lost");
  const caption = [waiting > 0 && `${waiting} waiting`, hasLost && "some lost"]
    .filter(Boolean)
    .join(", ");
  const clogs = queue.filter(({ isPoison, tries }) => isPoison && tries > 0);
  const isStalled = queue.length > capacity || clogs.length >= desks.length;
  const { isForChild } = useEnvironment();
  const door = width > 500 ? 64 : 40;
  const side = (width - door) / 2;
  const perRow = Math.floor((side - 8) / (width > 500 ? 1.5 * SEAT : SEAT));
  const outside = fans.filter(({ state }) => state !== "inside").slice(0, MAX_OUTSIDE);
  const audience = fans.filter(({ state }) => state === "inside");
  // A few faces and a count are easier to read than a whole crowd.
  const isPacked = audience.length > MAX_ABREAST;
  const inside = isPacked ? [] : audience;
  const places = (crowd: readonly Fan[], direction: number) => {
    const rows = Math.max(crowd.length > MAX_ABREAST ? 2 : 1, Math.ceil(crowd.length / perRow));
    const columns = Math.ceil(crowd.length / rows);
    const room = Math.min(160, (side - 8) / columns);
    return crowd.map((fan, i) => ({
      fan,
      room,
      rows,
      x: width / 2 + direction * (door / 2 + 4 + room * ((i % columns) + 0.5)),
      y: height - 2 + ((tall - 10) / rows) * (Math.floor(i / columns) - (rows - 1) / 2),
    }));
  };
  const guests = isUnseen ? [] : [...places(outside, -1), ...places(inside, 1)];
  const hasScenery = width > 500 && !isForChild && !isLab;
  const zoom = Math.min(1, height / 96);
  const [plea, surprise] = [outside, inside].map(
    (crowd) => hasScenery && !isUnseen && remarkOf(crowd, facts),
  );
  const inset = hasScenery ? 0.74 * side : side / 2;
  const hint = (x: number, text: string) => (
    <Text x={x} y={height / 2} text={text} hue="gray" weight={500} />
  );
  return (
    <>
      <Scenery width={width / 2} height={height} rx={8} fill={SCENERY.night} />
      <rect
        x={width / 2}
        width={width / 2}
        height={height}
        rx={8}
        style={{ fill: SCENERY.velvet }}
      />
      {hasScenery && !plea && (isUnseen || outside.length < 2) && (
        <At x={6} y={height} scale={zoom}>
          <Skyline />
        </At>
      )}
      {isPacked && !isUnseen && (
        <At x={width - side} y={height / 2}>
          <Audience count={admitted} width={side} />
        </At>
      )}
      {hasScenery && !isPacked && !surprise && (isUnseen || inside.length < 2) && (
        <At x={width - 6 - 150 * zoom} y={height - 1} scale={zoom}>
          <Bandstand />
        </At>
      )}
      {isForChild && width > 500 && !isLab && audience.length < 2 && (
        <At x={width - 6 - 100 * zoom} y={height - 1} scale={zoom}>
          <Table />
        </At>
      )}
      {plea && (
        <Bubble
          x={side - 166}
          y={0.45 * height}
          side="left"
          text={plea}
          hue={hasLost ? "bad" : undefined}
          size={18}
        />
      )}
      {surprise && (
        <Bubble
          x={width - side + 168}
          y={0.45 * height}
          side="right"
          text={surprise}
          hue={inside[0]!.tickets > 1 ? "bad" : undefined}
          size={18}
        />
      )}
      <At x={width / 2}>
        <Door width={door} height={height} />
        {!isUnseen && admitted > 2 && (
          <Text y={0.78 * height} text={String(admitted)} size={0.38 * door} weight={800} />
        )}
      </At>
      {(isUnseen || outside.length === 0) &&
        hint(inset, isUnseen ? "Who’s still outside?" : isForChild ? "Hungry" : "Outside")}
      {(isUnseen || audience.length === 0) &&
        hint(width - inset, isUnseen ? "Who got in?" : isForChild ? "Eating" : "At the show")}
      {isLab && <Text x={side / 2} y={9} text={caption} size={13} />}
      {isLab && admitted > inside.length && (
        <Text
          x={width - side / 2}
          y={9}
          text={`Latest ${inside.length} of ${admitted}`}
          size={13}
        />
      )}
      {guests
        .toSorted((a, b) => (a.fan.job < b.fan.job ? -1 : 1))
        .map(({ fan, room, rows, x, y }) => (
          <At key={fan.job} x={x} y={y}>
            <Guest
              fan={fan}
              room={room}
              height={tall}
              isStalled={isStalled || clogs.some(({ name }) => name === fan.name)}
              rows={rows}
              isSaved={isRescued(fan, facts)}
              showsCount={isLab || room > 50}
            />
          </At>
        ))}
    </>
  );
}
