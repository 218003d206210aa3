/** The cafeteria: the cache is a chalkboard, the database is the kitchen, and the web servers stand in the hall. */
import type { Cafeteria, Kiosk } from "../../../protocols/caching/cafeteria.ts";
import {
  along,
  At,
  Bubble,
  Chip,
  Clickable,
  color,
  Emblem,
  Explained,
  FAINT,
  hueOf,
  Link,
  Mark,
  shareLeft,
  Text,
  Timer,
  useEnvironment,
  type Drawing,
  type PictureProps,
  type Point,
} from "../kit/index.ts";
import { alarmOf } from "./parts/alarm.ts";
import { Answers } from "./parts/Answers.tsx";
import { complaintOf } from "./parts/complaint.ts";
import { Flies } from "./parts/Flies.tsx";
import { Acknowledgments, latestOf, Messages } from "./parts/Messages.tsx";
import { Rules, TtlBar } from "./parts/Plan.tsx";
import { Burst, Chalkboard, Dish, Hall, Kitchen, Slips, Ticket } from "./parts/Props.tsx";
import { Route } from "./parts/Route.tsx";
import { WebServer } from "./parts/WebServer.tsx";

type Props = PictureProps<Cafeteria>;

const WIDE = { margin: 24, top: 14, width: 270, height: 178, row: 356, dish: 92, text: 17 };
const NARROW = { margin: 6, top: 6, width: 164, height: 128, row: 252, dish: 46, text: 13 };
const SECOND = 1e6;
/** The cook is worried after this many queries. */
const RUSH = 9;

const layoutOf = (width: number) => (width > 500 ? WIDE : NARROW);

/** Rounds the time left down to tenths of a second. */
const countdownOf = (left: number): string =>
  `${(Math.max(0, Math.floor((10 * left) / SECOND)) / 10).toFixed(1)} s`;

/** Draws what's written on the chalkboard, with the origin at its center. */
function Chalk({ facts, width, time, deciding }: Props) {
  const { copy, menu, isDirty, refused, validFrom, loader, isWiped } = facts;
  const { nodeOf, isForChild, isPlanning } = useEnvironment();
  const box = layoutOf(width);
  const { text: size } = box;
  const node = nodeOf("cache");
  if (node?.status === "crashed") return <Mark kind="cross" y={8} size={0.7 * box.dish} />;
  const timer = isDirty ? undefined : node?.timers[0];
  const [side, low] = [0.31 * box.width, box.height / 2 - size - 4];
  const isStale = copy !== menu && !isDirty;
  // Only the cache knows that a lease was revoked, so the chalkboard shows it.
  const revoked =
    deciding || isWiped
      ? null
      : facts.kiosks.find(({ lease }) => lease !== null && lease < (validFrom ?? 0))?.lease;
  // The lesson names the TTL only after its first refill.
  const isFilling = facts.route?.some(({ type }) => type === "Set");
  const waits = loader && time < loader.until;
  return (
    <>
      {copy && (
        <At x={timer ? -0.15 * box.width : 0}>
          <Dish dish={copy} size={0.85 * box.dish} y={-0.17 * box.dish} />
          {isStale && <Flies size={0.85 * box.dish} y={-0.17 * box.dish} />}
          <Chip
            y={0.36 * box.dish}
            text={isDirty ? `dirty ${copy}` : isStale ? `stale ${copy}` : copy}
            hue={isDirty ? "warning" : isStale ? "bad" : hueOf(copy)}
            look={isStale || isDirty ? "solid" : "soft"}
            size={size}
          />
        </At>
      )}
      {copy && timer && (
        <At x={side}>
          <Explained
            as="Time to live (TTL): how long until this copy expires"
            forChild="Timer: how long until the chalk fades"
          >
            <Timer y={-size} size={2.2 * size} left={shareLeft(timer, time)} />
          </Explained>
          {!isForChild && box === WIDE && !isPlanning && (
            <Text y={2.2 * size} size={14} text={isFilling ? "left" : "TTL"} />
          )}
          {!isForChild && <Text y={size} size={size} text={countdownOf(timer.due - time)} />}
        </At>
      )}
      {!copy && !refused && !loader && (
        <>
          {isWiped && <Burst y={-0.16 * box.dish} size={0.7 * box.dish} />}
          <Text
            y={isWiped ? 0.36 * box.dish : revoked ? -1.9 * size : 4}
            text={
              isWiped
                ? "wiped by a crash"
                : facts.isExpired && !isForChild
                  ? "copy expired"
                  : "empty"
            }
            size={isWiped ? size : 1.4 * size}
          />
          {typeof revoked === "number" && (
            <At y={size} scale={size / 13}>
              <Ticket x={-34} number={revoked} isRevoked />
              <Text x={2} anchor="start" text="revoked" size={14} />
            </At>
          )}
        </>
      )}
      {!copy && !refused && loader && (
        <>
          <Ticket x={-0.25 * box.width} y={-size} number={loader.lease} />
          <Text x={0.05 * box.width} y={-size} text="issued" size={size} />
          <Explained as="Lease timer: counts down the lease’s first second">
            <Timer
              x={side}
              y={-size}
              size={2 * size}
              hue="blue"
              left={(loader.until - time) / (loader.until - loader.from)}
            />
          </Explained>
          <Text y={size} text={waits ? "under 1 s ago" : "over 1 s ago"} size={size} />
        </>
      )}
      {refused && !copy && (
        <>
          <Emblem name="shield" y={-0.25 * box.dish - 4} size={0.66 * box.dish} />
          <Chip
            y={0.28 * box.dish + 2}
            text={`${refused.dish} refused`}
            hue="good"
            look="solid"
            size={size}
          />
        </>
      )}
      {validFrom !== null && !deciding && !isPlanning && (
        <Text y={low - 2} text={`Valid leases: #${validFrom} and up`} size={size} />
      )}
    </>
  );
}

/** Draws the real menu, and the oldest answer that's waiting to leave the kitchen. */
function Counter({ facts, width, time, deciding }: Props) {
  const box = layoutOf(width);
  const isDown = useEnvironment().nodeOf("db")?.status === "crashed";
  const isHidden = deciding !== null && !isDown;

  if (isHidden) return <Mark kind="unknown" x={-0.18 * box.width} y={12} size={0.6 * box.dish} />;
  return (
    <>
      <At x={-0.18 * box.width}>
        <Dish dish={facts.menu} size={box.dish} y={-0.04 * box.dish} />
        <Chip y={0.58 * box.dish} text={facts.menu} hue={hueOf(facts.menu)} size={box.text} />
      </At>
      <At x={box.width / 2} y={box.height / 2}>
        <Answers facts={facts} time={time} isWide={box === WIDE} />
      </At>
    </>
  );
}

/** Draws a link that is cut or can be cut. Its button is near `from`, because the links cross in the middle. */
function Wire({ a, b, from, to }: { a: string; b: string; from: Point; to: Point }) {
  const { actionOn, isCutEitherWay } = useEnvironment();
  const cut = isCutEitherWay(a, b);
  if (!cut && !actionOn({ type: "link", from: a, to: b })) return null;
  const joint = along(from, to, a === "cache" ? 1 : 0.56);
  return (
    <>
      <path
        d={`M${joint.join(" ")} L${to.join(" ")}`}
        strokeWidth={2}
        strokeDasharray={cut ? "3 6" : undefined}
        style={{ stroke: cut ? color("bad") : FAINT }}
      />
      <Link a={a} b={b} from={from} to={joint} />
    </>
  );
}

/** Draws the two places where a learner who plays the cache can put a value: the chalkboard and a trash can. */
function Places({ width }: { readonly width: number }) {
  const { actionOn } = useEnvironment();
  const box = layoutOf(width);
  const [store, refuse] = [
    { type: "choice", label: "Store it" },
    { type: "choice", label: "Refuse it" },
  ] as const;
  const size = 0.5 * box.dish + 8;
  const board = { x: box.margin, y: box.top, width: box.width, height: box.height };
  return (
    <>
      {actionOn(store) && (
        <Clickable subject={store} {...around(board)}>
          <Chip
            x={board.x + box.width - 3}
            y={box.top + (box === WIDE ? 12 : box.height - 14)}
            anchor="end"
            text={store.label}
            size={13}
          />
        </Clickable>
      )}
      {actionOn(refuse) && (
        <At x={0.66 * width} y={box.top + box.height + size + 2}>
          <Clickable subject={refuse} x={-42} y={-0.7 * size} width={84} height={1.2 * size + 24}>
            <Emblem name="wastebasket" y={-0.1 * size} size={size} />
            <Chip y={0.5 * size + 9} text={refuse.label} size={13} />
          </Clickable>
        </At>
      )}
    </>
  );
}

function Picture(props: Props) {
  const { facts, width, height, messages, deciding } = props;
  const { nodeOf, isLab, isForChild, you, isPlanning } = useEnvironment();
  const box = layoutOf(width);
  const isWide = box === WIDE;
  const board = { x: box.margin, y: box.top, width: box.width, height: box.height };
  const kitchen = { ...board, x: width - box.margin - box.width };
  const floor = box.top + box.height;
  const xOf = (i: number): number => (width * (i + 0.59)) / 3;
  const door = box.row - (isWide ? 52 : 38);
  const portOf = (id: string, other: string): Point => {
    const track = facts.kiosks.findIndex((one) => one.id === other);
    if (id !== "cache" && id !== "db") {
      const i = facts.kiosks.findIndex((one) => one.id === id);
      // A web server's two links end apart, and the last one's links stay clear of the kitchen's cart.
      const shift = (other === "db" ? 8 : -8) - (i === 2 ? 24 : 0);
      return [xOf(i) + (facts.route ? 0 : shift), door];
    }
    if (track < 0) return [id === "db" ? kitchen.x : board.x + box.width, floor - box.height / 2];
    return id === "db"
      ? [kitchen.x + box.width * (0.08 + 0.14 * track), floor + 4]
      : [board.x + box.width * (0.3 + 0.2 * track), floor + 4];
  };
  const spotOf = (id: string, other: string, turn: number): Point => {
    const [x, y] = portOf(id, other);
    // A farther web server's arrows are flatter, so they need more room between them.
    const fan = other === "w1" ? 0.33 * turn : Math.min(0.8, (isWide ? 0.72 : 0.6) * turn);
    if (id === "cache" && other !== "db") return [board.x + box.width * (0.16 + fan), y];
    if (id === "db" && other !== "cache") return [kitchen.x + box.width * (0.12 + 0.55 * turn), y];
    if (id === "cache" || id === "db") return [x, y + box.height * (0.3 * turn - 0.08)];
    return [x + box.dish * (other === "cache" ? 0.3 * turn - 0.6 : 0.26 + 0.3 * turn), y];
  };
  const links = facts.kiosks.flatMap(({ id }) => ["cache", "db"].map((b) => ({ a: id, b })));
  if (facts.policy !== "cache-aside") links.push({ a: "cache", b: "db" });
  const { queries = 0 } = facts;
  // While the lab's cache is down, every read falls back to the database.
  const isRushed = queries >= RUSH || (isLab && nodeOf("cache")?.status === "crashed");
  const complaint =
    isLab || deciding || nodeOf("db")?.status === "crashed" ? null : complaintOf(facts);
  // A crashed web server explains itself, so the replies that it misses are left out.
  const relevant = messages.filter(
    ({ to }) => to === "cache" || to === "db" || nodeOf(to)?.status !== "crashed",
  );
  const viewer = you === "cache" ? you : deciding;
  const shown = latestOf(relevant, viewer);
  /** Returns whether a web server's lease takes up its screen, which is free while it waits. */
  const isOnScreen = ({ id, dish, lease }: Kiosk): boolean =>
    !isForChild && !dish && lease !== null && nodeOf(id)?.status !== "crashed";
  const isSetting = (id: string): boolean =>
    messages.some((one) => one.from === id && one.fate === "flying" && one.label.startsWith("set"));
  return (
    <>
      <Hall width={width} height={height} floor={floor + 12} />
      {links.map(({ a, b }) => (
        <Wire key={a + b} a={a} b={b} from={portOf(a, b)} to={portOf(b, a)} />
      ))}
      {!facts.route && <Acknowledgments messages={messages} viewer={viewer} portOf={portOf} />}
      <Clickable subject={{ type: "node", id: "cache" }} {...around(board)}>
        <Chalkboard
          {...board}
          isDown={nodeOf("cache")?.status === "crashed"}
          alarm={alarmOf(facts)}
        >
          <Chalk {...props} />
        </Chalkboard>
        {nodeOf("cache")?.status === "paused" && <Emblem name="zzz" {...cornerOf(board)} />}
      </Clickable>
      <Clickable subject={{ type: "node", id: "db" }} {...around(kitchen)}>
        <Kitchen
          {...kitchen}
          isDown={nodeOf("db")?.status === "crashed"}
          mood={complaint || isRushed ? "worried" : facts.answers.length > 0 ? "neutral" : "happy"}
        >
          <Counter {...props} />
          {queries > 0 && (
            <Slips x={-box.width / 2} y={box.height / 2} count={queries} size={0.08 * box.width} />
          )}
        </Kitchen>
        {nodeOf("db")?.status === "paused" && <Emblem name="zzz" {...cornerOf(kitchen)} />}
        {nodeOf("db")?.status === "crashed" && <Mark kind="cross" {...cornerOf(kitchen)} />}
      </Clickable>
      {you === "cache" && (
        <Chip x={board.x + 28} y={box.top + 12} text="You" hue="blue" look="solid" size={13} />
      )}
      {facts.kiosks.map((kiosk, i) => (
        <At key={kiosk.id} x={xOf(i)} y={box.row}>
          {deciding && nodeOf(kiosk.id)?.status === "crashed" ? (
            <>
              <Mark kind="unknown" size={0.6 * box.dish} />
              <Chip y={0.3 * box.dish + 24} text={`${kiosk.id} is silent`} size={box.text} />
            </>
          ) : (
            <WebServer
              kiosk={kiosk}
              menu={facts.menu}
              isWide={isWide}
              isBlank={isOnScreen(kiosk)}
            />
          )}
          {kiosk.lease !== null &&
            !isSetting(kiosk.id) &&
            (isOnScreen(kiosk) ? (
              <>
                <At y={isWide ? 3 : 11} scale={isWide ? 1.35 : 1.1}>
                  <Ticket number={kiosk.lease} />
                </At>
                {isWide && <Text y={33} text="lease" size={16} />}
              </>
            ) : (
              <Ticket x={isWide ? 66 : 18} y={isWide ? 24 : 36} number={kiosk.lease} />
            ))}
        </At>
      ))}
      <Places width={width} />
      <At x={board.x + 12} y={floor - box.text - 8}>
        <TtlBar width={box.width - 32} size={box.text} />
      </At>
      {isPlanning && (
        <Rules
          facts={facts}
          width={width}
          corner={[board.x + box.width, floor]}
          writer={[xOf(1), door]}
        />
      )}
      {complaint && isWide && (
        <Bubble x={kitchen.x - 2} y={box.top + 26} side="left" text={complaint} size={box.text} />
      )}
      {facts.route && facts.isDirty && isWide && (
        <At x={width / 2} y={floor - box.height / 2}>
          <Emblem name="hourglass-not-done" y={-26} size={54} />
          <Text y={28} text={"not sent\nyet"} hue="warning" size={box.text} />
        </At>
      )}
      {facts.route ? (
        <Route hops={facts.route} messages={messages} portOf={spotOf} isWide={isWide} />
      ) : (
        <Messages facts={facts} shown={shown} portOf={portOf} width={width} />
      )}
    </>
  );
}

/** Returns the place for a badge in an area's top right corner. */
function cornerOf({ x, y, width }: Record<"x" | "y" | "width", number>) {
  return { x: x + width - 18, y: y + 13, size: 30 };
}

/** Returns an area with room for a click's outline. */
function around({ x, y, width, height }: Record<"x" | "y" | "width" | "height", number>) {
  return { x: x - 4, y: y - 4, width: width + 8, height: height + 8 };
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: ({ facts, deciding, plan }) =>
    plan
      ? "The cache and the database stand above three web servers. Arrows show the two steps of a write."
      : `The cache has ${facts.copy ?? "no copy"}.${deciding ? "" : ` The database has ${facts.menu}.`}`,
  Picture,
} satisfies Drawing<Cafeteria>;
