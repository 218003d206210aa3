/** Two replicas as shops on one street, their clients, and a board that explains the timestamps. */
import type { Street } from "../../../protocols/hybrid-logical-clocks/street.ts";
import {
  Arrow,
  At,
  Chip,
  Clickable,
  Handle,
  hueOf,
  Link,
  SCENERY,
  Scenery,
  Text,
  useEnvironment,
  type Drawing,
} from "../kit/index.ts";
import { Counter, Stamps, Times, Undecided } from "./parts/Boards.tsx";
import { Errands } from "./parts/Errands.tsx";
import { OFFSETS, placesOf, TOP, type Props } from "./parts/places.ts";
import { Race } from "./parts/Race.tsx";
import { fixerIn, isFireSale, isTypo, memoryToShow } from "./parts/reactions.ts";
import { clockReachOf, readingOf, readout, Shop, stacked, Trash } from "./parts/Shop.tsx";
import { Shopper } from "./parts/Shopper.tsx";
import { Sidewalk } from "./parts/Sidewalk.tsx";
import { Strip } from "./parts/Strip.tsx";
import { useStoryTime } from "./parts/use-story-time.ts";

/** Measures the difference between the two shops' clocks. */
function Skew(props: Props) {
  const { nodeOf } = useEnvironment();
  const { facts, width, time } = props;
  const { xs, measures } = placesOf(props);
  const [a, b] = facts.shops.map(({ id }) => readingOf(nodeOf(id)?.clock, time)) as [
    number,
    number,
  ];
  const skew = Math.round(Math.abs(a - b) / 1e5) / 10;
  if (skew === 0) return null;
  const [reach, y] = [width / 2 - xs[0]! - clockReachOf(measures) - 6, TOP + 9];
  return (
    <At x={width / 2} y={y}>
      {[-reach, reach].map((x) => (
        <Arrow key={x} from={[0, 0]} to={[x, 0]} hue="orange" />
      ))}
      <Chip text={`skew: ${skew} s`} hue="orange" size={16} />
    </At>
  );
}

/** Draws the wire between the shops. In a role-play, a click on it chooses the price that it carries. */
function Wire(props: Props) {
  const { facts, messages, deciding } = props;
  const { isSmall, xs, half } = placesOf(props);
  const roundTimes = useStoryTime();
  const [a, b] = facts.shops.map(({ id }) => id) as [string, string];
  const [left, right, y] = [xs[0]! + half + 4, xs[1]! - half - 4, isSmall ? 88 : 128];
  // A price that has arrived stops mattering once the story moves on to the next write or to its happy ending.
  const hasMovedOn =
    fixerIn(props) !== null ||
    messages.some(({ label, fate }) => fate === "flying" && label.startsWith("Write"));
  const shown = messages
    .filter(({ fate }) => !hasMovedOn || fate !== "arrived" || facts.topic === "counter")
    .filter(
      ({ label, fate, from }) =>
        label !== "Ack" || (facts.topic === "counter" && fate === "flying" && from === b),
    )
    // The learner sees a price only when it's about to arrive.
    .filter(({ progress }) => deciding === null || progress > 0.5)
    // A resent price adds nothing, unless the earlier copy was lost.
    .filter(
      (one, i, all) =>
        one.fate !== "flying" ||
        !all
          .slice(0, i)
          .some(({ label, to, fate }) => label === one.label && to === one.to && fate !== "lost"),
    )
    .map((one) => ({ ...one, label: roundTimes(one.label) }))
    .map((one) => (isSmall ? { ...one, label: stacked(...one.label.split(" · ")) } : one));
  const offered =
    deciding === null
      ? undefined
      : shown.findLast(({ from, to, value }) => from === a && to === b && value !== undefined);
  // A link labels only its newest message, so a price that this one crosses gets a label of its own.
  const prices = shown.filter(
    ({ from, to, fate, value }) =>
      fate === "flying" && value !== undefined && [from, to].every((id) => id === a || id === b),
  );
  const crossed =
    offered || isSmall ? undefined : prices.find(({ to }) => to !== prices.at(-1)!.to);
  return (
    <Clickable
      subject={{ type: "choice", label: offered?.value ?? "" }}
      x={left}
      y={y - 24}
      width={right - left}
      height={48}
    >
      <Link
        a={a}
        b={b}
        from={[left, y]}
        to={[right, y]}
        messages={offered ? [offered] : shown.filter((one) => one !== crossed)}
      />
      {crossed && (
        <Chip
          x={
            left +
            66 +
            (crossed.from === a ? crossed.progress : 1 - crossed.progress) * (right - left - 132)
          }
          y={y - 30}
          text={crossed.label}
          points={crossed.from === a ? "right" : "left"}
          hue={hueOf(crossed.value!)}
          look="solid"
          size={13}
        />
      )}
    </Clickable>
  );
}

/** Draws the board under the shops. During a choice, it shows only what the learner's replica knows. */
function Board({ height, ...props }: Props) {
  const { facts, width, time, messages, deciding } = props;
  const area = { facts: { ...facts, writes: facts.writes.slice(-2) }, width, height, time };
  const Topic =
    deciding !== null || facts.topic === "counter"
      ? Counter
      : facts.topic === "times"
        ? Times
        : Stamps;
  // Until a new write arrives, the last one's times would disagree with the shop's clock.
  const isDecided =
    deciding === null &&
    messages.some(({ label, fate }) => label.startsWith("Write") && fate === "arrived");
  if (isDecided || facts.topic !== "times") return <Topic {...area} />;
  const { id, memory } = facts.shops[1]!;
  const next = messages.find(
    ({ to, fate, label }) => to === id && fate === "flying" && label !== "Ack",
  );
  const texts = [
    readout(time),
    memory ?? "nothing",
    next ? (next.label.split(" · ")[1] ?? "no stamp") : "none yet",
  ];
  return <Undecided texts={texts} width={width} height={height} />;
}

/** Lets the learner wind the second shop's clock along the bottom of its front. */
function Winder(props: Props) {
  const { xs, half, ground, measures } = placesOf(props);
  const setting = `clock ${props.facts.shops[1]!.id}`;
  if (!useEnvironment().dialFor(setting, OFFSETS)) return null;
  return (
    <>
      {["slow", "fast"].map((text, i) => (
        <Text
          key={text}
          x={xs[1]! + (2 * i - 1) * (half - 18)}
          y={ground + 9}
          text={text}
          size={13}
          hue="blue"
        />
      ))}
      <Handle
        setting={setting}
        stops={OFFSETS}
        at={(offset) => [
          xs[1]! + ((half - 18) * offset) / OFFSETS.at(-1)!,
          ground - measures.sill / 2,
        ]}
      />
    </>
  );
}

/** Leaves the counters out of the shops' memories, because acknowledgments that aren't drawn advance them. */
const withoutCounters = (facts: Street): Street => ({
  ...facts,
  shops: facts.shops.map((shop) => ({ ...shop, memory: shop.memory?.split(" #")[0] ?? null })),
});

function Picture(given: Props) {
  const { isForChild, you } = useEnvironment();
  const props =
    given.facts.topic === "times" && !you
      ? { ...given, facts: withoutCounters(given.facts) }
      : given;
  const { facts, width, height, time, deciding } = props;
  const roundTimes = useStoryTime();
  const { isStrip, isSmall, measures, xs, curb, ground } = placesOf(props);
  const isHidden = (id: string) => deciding !== null && deciding !== id;
  if (facts.topic === "drift") return <Race {...props} />;
  if (height < ground) return <Stamps facts={facts} time={time} width={width} height={height} />;
  const isHybrid = facts.shops.some(({ memory }) => memory !== null);
  const isFixed = deciding === null && fixerIn(props) !== null;
  // A student's scene is busy, so it gets a trash can only for a lost update or a beaten typo.
  const showsAllTrash = you !== null || isForChild || isFixed;
  const isBargain = isFireSale(props) && facts.shops.every(({ price }) => isTypo(price?.value));
  // A learner can move the playhead while planning, and Bob's requests then need the room.
  const isSidewalkFree =
    facts.writes.length < 2 && !props.messages.some(({ from }) => facts.clients.includes(from));
  // The shopper stands where the trash can isn't needed.
  const shopperSide =
    (isBargain || isFixed) && !isSmall && !isForChild ? Number(!facts.shops[1]!.discarded) : null;
  return (
    <>
      <Scenery width={width} height={height} fill={SCENERY.sky} />
      <Scenery
        y={ground - 14}
        width={width}
        height={height}
        fill={isForChild ? SCENERY.grass : SCENERY.stone}
      />
      {!isStrip && deciding === null && (
        <>
          <Text
            x={width / 2}
            y={isSmall ? 14 : 43}
            text="true time"
            size={isSmall ? 13 : 15}
            hue="gray"
          />
          <Text
            x={width / 2}
            y={isSmall ? 35 : 66}
            text={roundTimes(readout(time))}
            size={isSmall ? 20 : 22}
            weight={800}
          />
        </>
      )}
      {facts.shops.map((shop, side) => (
        <g key={shop.id}>
          <At x={xs[side]!} y={TOP}>
            <Shop
              shop={{
                ...shop,
                memory: isStrip ? null : memoryToShow(shop, facts),
                setBack: facts.topic === "times" ? 0 : shop.setBack,
              }}
              time={time}
              measures={measures}
              isHidden={isHidden(shop.id)}
              mark={isBargain ? "alert" : isFixed ? "check" : undefined}
            />
          </At>
          {side === shopperSide && (
            <At x={xs[side]! + (2 * side - 1) * 86} y={curb - 5}>
              <Shopper inward={1 - 2 * side} isBargain={isBargain} />
            </At>
          )}
          {!isStrip &&
            shop.discarded &&
            (showsAllTrash || shop.discarded.lostBy !== null) &&
            deciding === null &&
            side !== shopperSide && (
              <At x={xs[side]! + (2 * side - 1) * (isSmall ? 46 : 64)} y={curb - 7}>
                <Trash discarded={shop.discarded} isSmall={isSmall} />
              </At>
            )}
        </g>
      ))}
      {isStrip ? (
        <Strip {...props} />
      ) : (
        <>
          <Wire {...props} />
          <Sidewalk {...props} />
          {!isSmall && !isForChild && !isHybrid && deciding === null && <Skew {...props} />}
          <Winder {...props} />
          {isSidewalkFree && <Errands xs={xs} ground={ground} curb={curb} width={width} />}
          <At y={curb}>
            <rect width={width} height={height - curb} style={{ fill: SCENERY.paper }} />
            <Board {...props} height={height - curb - 2} />
          </At>
        </>
      )}
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [720, 190],
    [720, 170],
    [370, 330],
    [360, 170],
    [360, 115],
  ],
  describe: ({ facts, deciding, isForChild }) =>
    facts.topic === "drift"
      ? "Two clocks run a race. A’s ticks faster, so its lead keeps growing."
      : facts.shops
          .filter(({ id }) => deciding === null || deciding === id)
          .flatMap(({ id, price, memory, discarded }) => [
            price
              ? `${id} has ${price.value}${isForChild ? "" : `, stamped ${price.stamp}`}.`
              : `${id} is empty.`,
            ...(memory === null || isForChild ? [] : [`It remembers ${memory}.`]),
            ...(discarded?.lostBy ? [`It threw away the newer ${discarded.value}.`] : []),
          ])
          .join(" "),
  Picture,
} satisfies Drawing<Street>;
