/** From top to bottom: the shop, the broker's logs, the subscribers, and the customers. */
import type { Reader, Topic } from "../../../protocols/publish-subscribe/topic.ts";
import {
  At,
  Bubble,
  Clickable,
  color,
  EDGE,
  Envelope,
  Head,
  LabNode,
  Link,
  Mark,
  Panel,
  SCENERY,
  Scenery,
  Text,
  tint,
  Token,
  useEnvironment,
  type Drawing,
  type PictureProps,
  type Traveler,
} from "../kit/index.ts";
import { Lawn } from "./parts/Lawn.tsx";
import { Log } from "./parts/Log.tsx";
import { SessionBar } from "./parts/Plan.tsx";
import { comparesDelivery, PushOrPull } from "./parts/PushOrPull.tsx";
import { wasRescued } from "./parts/recovery.ts";
import { isRush, WaitingLine } from "./parts/Rush.tsx";
import { Shop, SHOP } from "./parts/Shop.tsx";
import { Silence } from "./parts/Silence.tsx";
import { Customer, Station } from "./parts/Subscribers.tsx";
import { Trips } from "./parts/Trips.tsx";

/** The broker's top and bottom, the subscribers' top, and the floor. Then the widths of the shop, the sign, and a station. */
const WIDE = { roof: 62, base: 224, heads: 284, floor: 376, shop: 124, sign: 250, station: 208 };
const NARROW = { roof: 42, base: 166, heads: 208, floor: 276, shop: 72, sign: 170, station: 116 };
/** The first scene has no flags, so its broker is shorter, and the copies have farther to fly. */
const [WIDE_FAN_OUT, NARROW_FAN_OUT] = [
  { ...WIDE, base: 178 },
  { ...NARROW, base: 130 },
];
const COUPON_VALUE = 20;

/** Returns the messages that carry events or commits, with short labels. Those that match `extra` appear only in flight. */
function shown(
  messages: readonly Traveler[],
  hidesLost: boolean,
  extra: readonly string[],
): Traveler[] {
  return messages
    .filter(
      ({ label, value, fate }) =>
        value !== undefined ||
        /^(commit|refused)|events$/.test(label) ||
        (extra.includes(label) && fate === "flying"),
    )
    .filter(({ to, fate }) => to !== SHOP && !(hidesLost && fate === "lost"))
    .map((one) => ({ ...one, label: one.value ?? one.label.replace(/:.*/, "") }));
}

/** Draws the broker's logs from their top left corner. */
function Logs({ facts, width, height }: Pick<PictureProps<Topic>, "facts" | "width" | "height">) {
  const isDown = useEnvironment().nodeOf(facts.broker)?.status === "crashed";
  const row = (height - 6) / facts.shelves.length;
  return (
    <>
      <Scenery width={width} height={height} rx={10} fill={isDown ? SCENERY.stone : SCENERY.wall} />
      <rect
        width={width}
        height={height}
        rx={10}
        strokeWidth={2}
        style={{ fill: "none", stroke: EDGE }}
      />
      {facts.shelves.map((shelf, p) => (
        <At key={p} y={2 + row * p}>
          <Log facts={facts} shelf={shelf} partition={p} width={width} height={row} />
        </At>
      ))}
      {isDown && <Mark kind="cross" x={width - 10} y={facts.focus === "lab" ? -8 : 4} size={26} />}
    </>
  );
}

/** Draws the logs alone, or above two mailers and their customer, to compare two runs. */
function Strip({ facts, width, height }: PictureProps<Topic>) {
  const hasMailers = facts.focus === "steps";
  const { isForChild } = useEnvironment();
  const order = facts.orders.at(-1);
  const isRescued = order !== undefined && wasRescued(order, facts);
  return (
    <>
      <Scenery width={width} height={height} rx={10} fill={SCENERY.sky} />
      {hasMailers && (
        <Scenery
          y={0.7 * height}
          width={width}
          height={0.3 * height}
          rx={10}
          fill={SCENERY.grass}
        />
      )}
      <At x={2} y={2}>
        <Logs
          facts={facts}
          width={hasMailers ? (width > 500 ? 0.7 : 0.67) * width : width - 4}
          height={hasMailers ? 0.45 * height : height - 4}
        />
      </At>
      {hasMailers &&
        facts.readers.slice(0, 2).map((reader, i) => (
          <At key={reader.id} x={(width * (i + 0.52)) / 3} y={height - 3}>
            <Station facts={facts} reader={reader} width={width / 3 - 6} isUnseen={false} />
          </At>
        ))}
      {hasMailers && order && (
        <At x={0.86 * width} y={0.75 * height}>
          <Customer order={order} width={width / 3} now={null} isRescued={isRescued} />
          {!isForChild && (isRescued || order.isSkipped) && (
            <Bubble
              x={-4}
              y={width > 500 ? -34 : -28}
              text={isRescued ? "Late, but\nI got it!" : "Where’s my\ncoupon?"}
              hue={isRescued ? "good" : "bad"}
              size={width > 500 ? 24 : 13}
            />
          )}
        </At>
      )}
    </>
  );
}

/** Draws a flag that the learner carries to the event at which the second mailer starts. */
function StartFlag() {
  const label = "1: Bob";
  if (!useEnvironment().actionOn({ type: "choice", label })) return null;
  return (
    <Token choices={[label]} x={-62} y={-16} width={124} height={32}>
      <path
        d="M-52 12 V-12 h16 l6 6 l-6 6 h-16"
        strokeWidth={3}
        style={{ fill: color("ink"), stroke: color("ink") }}
      />
      <Text x={10} text="Start here" size={15} />
    </Token>
  );
}

/** Draws the events of a batch in flight, next to its link. */
function Convoy({ message, size }: { readonly message: Traveler; readonly size: number }) {
  const count = Number(/^(\d+) events/.exec(message.label)?.[1] ?? 0);
  return Array.from({ length: Math.min(count, 5) }, (_, i) => (
    <Envelope key={i} x={56 + 1.1 * size * (i + 0.5)} size={size} hue="blue" />
  ));
}

function Picture(props: PictureProps<Topic>) {
  const { facts, width, height, deciding } = props;
  const { isForChild, you, nodeOf, isChallenge, isPlanning, actionOn } = useEnvironment();
  if (height < 250) return <Strip {...props} />;
  const { broker, readers, orders } = facts;
  const isWide = width > 500;
  const [wide, narrow] =
    facts.focus === "fan-out" ? [WIDE_FAN_OUT, NARROW_FAN_OUT] : [WIDE, NARROW];
  const { roof, base, heads, floor, shop, sign, station } = isWide ? wide : narrow;
  const isUnseen = deciding !== null;
  const isTakeover = (facts.focus === "steps" || facts.focus === "generations") && you === null;
  const extra = isTakeover
    ? ["take P0", ...(isForChild ? [] : ["ok"])]
    : facts.focus === "lag" && facts.batch > 1
      ? ["fetch"]
      : [];
  // Commits would distract from the copies in the first scene, and from the flags in the one about stalls. A child
  // sees only the bookmark move.
  const hasCommits = facts.focus !== "fan-out" && facts.focus !== "stalls" && !isForChild;
  // The label "Lost: Bob" would suggest that the event is gone, although it's still in the log.
  const relevant = shown(props.messages, isUnseen, extra).filter(({ from, fate }) =>
    from === broker ? fate !== "lost" || facts.focus === "lab" : hasCommits || from === SHOP,
  );
  const isBlur = isRush(facts) && facts.batch === 1;
  const messages = isBlur
    ? relevant.filter(({ fate }) => fate === "flying").map((one) => ({ ...one, value: undefined }))
    : relevant;
  /** Returns a subscriber's messages, without the events that it discards or the arrows from before it stopped. */
  const messagesOf = ({ id, kind, generation, isInSetup }: Reader): Traveler[] =>
    messages.filter(({ fate, value }) => {
      if (isInSetup) return false;
      if (nodeOf(id)?.status !== "up") return fate !== "arrived";
      return kind !== "mailer" || generation !== null || value === undefined;
    });
  const mailers = readers.filter(({ kind }) => kind === "mailer").length;
  const countsLosses = isChallenge || facts.focus === "steps" || facts.focus === "generations";
  const duplicates = orders.reduce((sum, { coupons }) => sum + Math.max(0, coupons - 1), 0);
  const margin = isWide ? 12 : 5;
  const [left, street] = [width - sign - margin - 14, 0.6 * roof];
  const name = you === broker ? "You" : broker;
  const subtitle = actionOn({ type: "choice", label: "sign" })
    ? `partitions: ${facts.shelves.length}`
    : "topic “orders”";
  const counter = Math.min(station, width / readers.length - 6);
  // The label of a lost message would cover the logs.
  const hasLoss = (id: string): boolean =>
    messages.some(({ from, to, fate }) => fate === "lost" && [from, to].includes(id));
  const hasLabel = (id: string): boolean =>
    !isBlur && !hasLoss(id) && (isWide || (facts.focus !== "lab" && facts.focus !== "stalls"));
  // A station shows the event that it got, so a short link doesn't have to repeat the name.
  const hasEvent = (id: string): boolean => {
    const last = messages.findLast(({ from, to }) => [from, to].includes(id));
    return last?.fate === "arrived" && last.value !== undefined;
  };
  return (
    <>
      <Scenery width={width} height={height} rx={10} fill={SCENERY.sky} />
      <Scenery y={floor} width={width} height={height - floor} rx={10} fill={SCENERY.grass} />
      {(facts.focus === "group" || you === broker) && (
        <>
          <Panel
            x={margin / 2}
            y={heads - 6}
            width={(width * mailers) / readers.length - margin}
            height={floor - heads + 12}
            hue="blue"
            isDashed
          />
          {you === broker && (
            <Panel
              x={(width * mailers) / readers.length + 1}
              y={heads - 6}
              width={width / readers.length - 3}
              height={floor - heads + 12}
              hue="brown"
              isDashed
            />
          )}
          {isWide && !isForChild && (
            <Text x={width / 3} y={heads - 16} text="consumer group" hue="blue" size={13} />
          )}
        </>
      )}
      <At x={margin + 12} y={4}>
        <Shop
          width={shop}
          height={roof - margin - 4}
          loss={countsLosses && !isUnseen ? COUPON_VALUE * duplicates : 0}
        />
      </At>
      <LabNode
        id={broker}
        x={margin - 3}
        y={roof - 3}
        width={width - 2 * margin + 6}
        height={base - roof + 6}
      >
        <rect
          x={left}
          y={0.2 * roof}
          width={sign}
          height={roof}
          rx={10}
          strokeWidth={2}
          style={{ fill: tint("orange", 0.3), stroke: EDGE }}
        />
        {isForChild && (
          <Head id={broker} x={left + 0.25 * sign} y={street - 2} size={0.75 * roof} mood="happy" />
        )}
        <Text
          x={left + sign / 2}
          y={street}
          text={isForChild ? name : `${name} · ${subtitle}`}
          size={isWide ? 18 : 13}
          weight={800}
        />
        <At x={margin} y={roof}>
          <Logs facts={facts} width={width - 2 * margin} height={base - roof} />
        </At>
      </LabNode>
      <Clickable
        subject={{ type: "choice", label: "sign" }}
        x={left - 4}
        y={0.2 * roof - 4}
        width={sign + 8}
        height={0.8 * roof + 4}
      />
      <Link
        a={SHOP}
        b={broker}
        from={[shop + margin + 12, street]}
        to={[left - 2, street]}
        messages={messages.filter(({ fate }) => fate !== "arrived" || facts.focus === "fan-out")}
        hasLabel={hasLabel(SHOP)}
      />
      {readers.map((reader, i) => {
        const x = (width * (i + 0.5)) / readers.length;
        return (
          <g key={reader.id}>
            <At x={x} y={floor + 2}>
              <Station facts={facts} reader={reader} width={counter} isUnseen={isUnseen} />
            </At>
            <Link
              a={broker}
              b={reader.id}
              from={[x, base + 2]}
              to={[x, heads]}
              messages={messagesOf(reader)}
              hasLabel={hasLabel(reader.id) && (isWide || !hasEvent(reader.id))}
            />
            {comparesDelivery(facts) && (
              <At x={x} y={base + 2}>
                <PushOrPull
                  reader={reader}
                  messages={props.messages}
                  length={heads - base - 2}
                  isWide={isWide}
                />
              </At>
            )}
            {isTakeover && reader.expires !== null && (
              <At x={x - (isWide ? 76 : 64)} y={(base + heads) / 2 + 2}>
                <Silence
                  left={(reader.expires - props.time) / facts.sessionTimeout}
                  isWide={isWide}
                />
              </At>
            )}
            {facts.focus === "steps" && hasLoss(reader.id) && (
              <Text
                x={x + 18}
                y={(base + heads) / 2}
                anchor="start"
                text={isWide ? "commit lost" : "lost"}
                hue="bad"
              />
            )}
            {isRush(facts) &&
              messages
                .filter(({ to, fate }) => to === reader.id && fate === "flying")
                .map((message) => (
                  <At key={message.id} x={x} y={base + 14 + (heads - base - 26) * message.progress}>
                    <Convoy message={message} size={isWide ? 40 : 20} />
                  </At>
                ))}
          </g>
        );
      })}
      {isRush(facts) && (
        <At x={margin} y={base + 12}>
          <Trips
            batch={facts.batch}
            width={(width - counter) / 2 - margin - (isWide ? 24 : 8)}
            height={floor - base - 20}
          />
        </At>
      )}
      <At x={width / 2} y={(base + heads) / 2 + 2}>
        <StartFlag />
      </At>
      <At y={(floor + height) / 2 + (isWide ? 4 : 1)}>
        {isPlanning ? (
          <SessionBar {...props} />
        ) : isRush(facts) ? (
          <WaitingLine {...props} />
        ) : (
          <Lawn {...props} />
        )}
      </At>
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
    [720, 190],
    [360, 170],
  ],
  describe: ({ facts: { shelves, focus } }) =>
    focus === "fan-out"
      ? `Events in the topic: ${shelves[0]!.length}.`
      : shelves
          .map(
            ({ length, flags }, p) =>
              `P${p} has length ${length}, and the mailers’ committed offset is ${flags[0]!.offset}.`,
          )
          .join(" "),
  Picture,
} satisfies Drawing<Topic>;
