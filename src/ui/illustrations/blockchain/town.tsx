/** The chain hangs over a street with the miners, the shop, and its customer. */
import type { Miner, Town } from "../../../protocols/nakamoto/town.ts";
import {
  along,
  Arrow,
  At,
  Bubble,
  Chip,
  Clickable,
  EDGE,
  FAINT,
  Emblem,
  Explained,
  Head,
  hueOf,
  Link,
  Machine,
  Mark,
  SCENERY,
  Scenery,
  Text,
  useEnvironment,
  type Drawing,
  type PictureProps,
  type Point,
  type Traveler,
} from "../kit/index.ts";
import { Chain } from "./parts/Chain.tsx";
import { Day, Election, Lottery } from "./parts/Contests.tsx";
import { HashPower } from "./parts/HashPower.tsx";
import { NARROW, NARROW_LAB, WIDE, WIDE_LAB, type Layout } from "./parts/layout.ts";
import { machinesOf } from "./parts/machines.ts";
import { endingOf, remarkOn } from "./parts/moods.ts";
import { OpenBlocks } from "./parts/OpenBlocks.tsx";
import { Partition } from "./parts/Partition.tsx";
import { Pile } from "./parts/Pile.tsx";
import { blamed, Cube, hueFor } from "./parts/Props.tsx";
import { Rack } from "./parts/Rack.tsx";
import { isAtRisk, isRobbed } from "./parts/risk.ts";
import { Trade } from "./parts/Trade.tsx";
import { Eclipse } from "./parts/Eclipse.tsx";

/** A parcel is hidden for this fraction of its trip at each end, so that it doesn't cover anyone. */
const CLEARANCE = 0.08;

/** Draws a miner with its latest block. Under it is its hash power. */
function Rig({
  miner: { id, ink, share, tip, hasPayment },
  layout: { rig, scale },
  isUnknown,
  isShopRobbed,
  machines,
}: {
  /** The number of running machines, which replaces the percentage in the final challenge. */
  readonly machines: number | null;
  readonly isShopRobbed: boolean;
  /** The learner can't see another miner's ledger during a decision. */
  readonly isUnknown: boolean;
  readonly miner: Miner;
  readonly layout: Layout;
}) {
  const { actionOn, you, isChallenge, isForChild, isLab, isPlanning, nodeOf, plan } =
    useEnvironment();
  const height = 28 + 0.72 * rig;
  // The plan's sticker needs room beside the name, and it takes the crash mark's place.
  const width = isChallenge ? Math.max(rig, 58) : rig;
  const below = height / 2 + (id === you ? 31 : 18);
  // The final challenge's first two questions say when these two miners are knocked out.
  const choice = plan?.[["m1", "m3"].indexOf(id)] ?? 0;
  const when = ["stays on", "off at dawn", "off at noon"][choice];
  const status = nodeOf(id)?.status;
  // A miner that the plan knocks out at dawn wears the plan's sticker instead of a crash mark.
  const isOffline = status === "crashed" && !(isPlanning && when === "off at dawn");
  const knockout = isPlanning && !isOffline && actionOn({ type: "node", id }) && when;
  // A machine wears a child's face on its corner, where it would cover the next miner on a phone.
  const isBare = isForChild && scale < 1;
  const power = machines === null ? `${share}%` : `${machines} machines`;
  const cube = isUnknown ? (
    <Text text="?" hue="gray" size={20} />
  ) : (
    <Cube
      size={Math.max(0.46 * rig, tip.height > 99 ? 27 : 0)}
      hue={hueFor(tip.ink, isShopRobbed)}
      text={String(tip.height)}
    />
  );
  return (
    <g>
      {scale === 1 && !isForChild && status !== "crashed" && (
        <Emblem name="pick" y={-height / 2 - 12} size={22 + 0.6 * share} />
      )}
      {machines !== null && scale === 1 && !isForChild && (
        <At x={width / 2 + 26} y={height / 2}>
          <Rack count={machines} hue={hueOf(ink)} />
        </At>
      )}
      {isBare ? (
        <Clickable subject={{ type: "node", id }} x={-23} y={-40} width={46} height={76}>
          <Head id={id} y={-24} size={26} mood={status === "up" ? "happy" : "asleep"} />
          <Chip text={id} hue={status === "up" ? hueOf(ink) : "gray"} size={13} />
          <At y={25}>{cube}</At>
          {status !== "up" && (
            <Mark kind={status === "crashed" ? "cross" : "waiting"} x={-14} y={-35} size={16} />
          )}
        </Clickable>
      ) : (
        <Machine
          id={id}
          hue={status === "crashed" ? "gray" : hueOf(ink)}
          isDown={isOffline}
          width={width}
          height={height}
          isInRow
        >
          <At x={-2} y={2}>
            {cube}
          </At>
        </Machine>
      )}
      {hasPayment && you === null && !isLab && machines === null && (
        <Explained
          as="Pending payment: this miner will put it in its next block"
          forChild="Little coin: a payment to write down"
        >
          <Emblem name="coin" x={0.45 * width} y={height / 2 - 5} size={0.42 * rig} />
        </Explained>
      )}
      {isForChild ? (
        <HashPower share={share} y={below} columns={scale < 1 ? 3 : 6} />
      ) : (
        <Explained
          as={
            status !== "crashed" &&
            machines === null &&
            "Hash power: this miner’s share of all the computing speed"
          }
        >
          <Text
            y={below}
            text={status === "crashed" && (isOffline || machines !== null) ? "offline" : power}
            size={13}
          />
          {knockout && <Text y={below + 16} text={knockout} hue="blue" size={13} />}
        </Explained>
      )}
    </g>
  );
}

/** Draws blocks, a request for blocks, or a payment on an arc over the street. */
function Parcel({
  message: { label, value, progress },
  from,
  to,
  scale,
  isShopRobbed,
}: {
  readonly isShopRobbed: boolean;
  readonly message: Traveler;
  readonly from: Point;
  readonly to: Point;
  readonly scale: number;
}) {
  const bend = Math.sign(to[0] - from[0]) * Math.min(34 * scale, 0.3 * Math.abs(to[0] - from[0]));
  const [x, y] = along(from, to, progress, bend);
  const hue = value === undefined ? "gray" : blamed(hueOf(value), isShopRobbed);
  return (
    <g>
      <Arrow from={from} to={to} bend={bend} hue={hue} width={1.6} isDashed />
      <At x={x} y={y}>
        {label.startsWith("Blocks") && (
          <At x={9 * scale} y={-7 * scale}>
            <Cube size={22 * scale} hue={hue} text="" />
          </At>
        )}
        {label.endsWith("?") ? (
          <Mark kind="unknown" size={26 * scale} />
        ) : label === "Payment" ? (
          <Emblem name="coin" size={38 * scale} />
        ) : (
          <Cube size={22 * scale} hue={hue} text="" />
        )}
      </At>
    </g>
  );
}

interface CablesProps {
  readonly links: NonNullable<Town["links"]>;
  /** The horizontal position of each node, from left to right. */
  readonly xs: ReadonlyMap<string, number>;
  readonly y: number;
  /** How far a cable sags if it passes another node. */
  readonly sag: number;
}

/** Draws the network as cables that hang under the nodes. */
function Cables({ links, xs, y, sag }: CablesProps) {
  const { isCutEitherWay } = useEnvironment();
  const ids = [...xs.keys()];
  const cables = links.map(([a, b]) => {
    const steps = ids.indexOf(b) - ids.indexOf(a);
    const bend = -Math.sign(steps) * (Math.abs(steps) > 1 ? sag : 10);
    return { a, b, from: [xs.get(a)!, y] as const, to: [xs.get(b)!, y] as const, bend };
  });
  return (
    <g>
      {/* The lines come first, so that no cable crosses another one's scissors. */}
      {cables
        .filter(({ a, b }) => !isCutEitherWay(a, b))
        .map(({ a, b, from, to, bend }) => (
          <polyline
            key={a + b}
            points={Array.from({ length: 17 }, (_, i) => along(from, to, i / 16, bend)).join(" ")}
            strokeWidth={2}
            style={{ fill: "none", stroke: FAINT }}
          />
        ))}
      {cables.map((cable) => (
        <Link key={cable.a + cable.b} {...cable} isBare />
      ))}
      {[...xs].map(([id, x]) => (
        <circle key={id} cx={x} cy={y} r={3} style={{ fill: EDGE }} />
      ))}
    </g>
  );
}

/** Returns the shop and the miners that it can reach, directly or through other miners. */
function useConnected({ shop, miners }: Town): ReadonlySet<string> {
  const { isCutEitherWay } = useEnvironment();
  const reached = new Set([shop]);
  for (const from of reached)
    for (const { id, neighbors } of miners)
      if (neighbors.includes(from) && !isCutEitherWay(from, id)) reached.add(id);
  return reached;
}

function Picture(picture: PictureProps<Town>) {
  const { facts, width, height, messages, deciding } = picture;
  const { miners, headline, sale, links, opened, won, contest, day } = facts;
  const connected = useConnected(facts);
  const { measure, isCut, isForChild, isPlanning, nodeOf, you } = useEnvironment();
  const remark = remarkOn(facts, isForChild);
  const isWide = width > 500;
  const layout = links ? (isWide ? WIDE_LAB : NARROW_LAB) : isWide ? WIDE : NARROW;
  const { street, middle, mines, rig, scale } = layout;
  const xs = new Map([
    ...miners.map(({ id }, i) => [id, 4 + (mines * (i + 0.5)) / miners.length] as const),
    [facts.shop, layout.shop],
    [facts.customer, layout.customer],
  ]);
  const roof = middle - 20 - 0.4 * rig;
  /** Returns whether a message only repeats a block that its receiver, or every miner, already follows. */
  const isEcho = ({ label, value, to }: Traveler): boolean =>
    facts.blocks.some(
      ({ height: number, epoch, followers }) =>
        label === `Block ${number}` &&
        hueFor(epoch) === hueOf(value ?? "") &&
        (followers.includes(to) ||
          (to === facts.customer && miners.every(({ id }) => followers.includes(id)))),
    );
  const isCutOff = (i: number): boolean => !links && i in miners && !connected.has(miners[i]!.id);
  const ending = links ? null : endingOf(facts);
  const hasEarned = facts.blocks.some(
    ({ by, followers }) => by === you && followers.length > miners.length,
  );
  const font = isWide ? 15 : 13;
  const isPayingShop = messages.some(
    ({ label, to, fate }) => label === "Payment" && to === facts.shop && fate === "flying",
  );
  /** Returns whether a lesson leaves out a message, because it would crowd the sale. */
  const isAside = ({ label, from, to }: Traveler): boolean =>
    !links &&
    (label === "Payment"
      ? (isPayingShop && to !== facts.shop) ||
        miners.some(({ id, hasPayment }) => id === to && hasPayment)
      : to === facts.customer || (from === facts.customer && facts.customerShare === 0));
  const isBehind = (id: string): boolean =>
    miners.some((one) => one.id === id && miners.some(({ tip }) => tip.height > one.tip.height));
  // Gossip would only distract from the lottery's tickets, and from a finished theft.
  const isQuiet = ({ to }: Traveler): boolean =>
    !links &&
    ((sale === "reversed" && (day !== undefined || !isBehind(to))) ||
      (contest === "lottery" && !isForChild));
  const parcels = messages
    .filter((message) => !isQuiet(message) && !isEcho(message) && !isAside(message))
    .filter(
      ({ fate, label, from, to, progress }) =>
        fate === "flying" &&
        Math.min(progress, 1 - progress) > CLEARANCE &&
        (you === null || to === you || (from === you && deciding === null)) &&
        label !== "Bike" &&
        !isCut(from, to) &&
        xs.has(from) &&
        xs.has(to),
    );
  const rivals = miners
    .filter(({ id }) => nodeOf(id)?.status !== "crashed")
    .reduce((sum, { share }) => sum + machinesOf(share, facts.customerShare), 0);
  // The headline would hide the customer's secret branch as it flies over the shop.
  const isPublishing =
    !links &&
    sale === "delivered" &&
    messages.some(({ label, fate }) => fate === "flying" && label.startsWith("Blocks"));
  return (
    <g>
      <Scenery width={width} height={height} rx={12} fill={SCENERY.sky} />
      <Scenery y={street} width={width} height={height - street} rx={12} fill={SCENERY.sand} />
      {links && (
        <Cables links={links} xs={xs} y={height - (isWide ? 46 : 34)} sag={isWide ? 28 : 21} />
      )}
      {!links && <Partition {...{ facts, connected, layout, width, height }} />}
      {facts.hasShopCables && <Eclipse {...{ facts, xs, connected, width, height }} />}
      {facts.hasRing && (
        // One loop runs behind the row of miners, and back from the last one to the first.
        <rect
          x={4}
          y={middle}
          width={mines - 1}
          height={height - middle - (isWide ? 14 : 7)}
          rx={isWide ? 12 : 6}
          strokeWidth={isWide ? 5 : 3}
          style={{ fill: "none", stroke: EDGE }}
        />
      )}
      {miners.map((miner, i) => (
        <At key={miner.id} x={xs.get(miner.id)!} y={middle} opacity={opened ? 0.35 : 1}>
          {won && (
            <At y={street - middle}>
              <Pile
                count={won[i]!}
                total={won.reduce((a, b) => a + b)}
                size={layout.block}
                hue={hueOf(miner.ink)}
              />
            </At>
          )}
          <Rig
            miner={miner}
            machines={day ? machinesOf(miner.share, facts.customerShare) : null}
            layout={layout}
            isShopRobbed={isRobbed(facts)}
            isUnknown={deciding !== null && deciding !== miner.id}
          />
        </At>
      ))}
      {!links &&
        miners
          .slice(1)
          .map(({ id }, i) => (
            <Link
              key={id}
              a={miners[i]!.id}
              b={id}
              isBare
              from={[xs.get(miners[i]!.id)! + rig / 2, middle]}
              to={[xs.get(id)! - rig / 2, middle]}
            />
          ))}
      {isWide &&
        !links &&
        !day &&
        !opened &&
        !facts.hasRing &&
        !facts.hasShopCables &&
        !isForChild &&
        you === null &&
        !miners.some((_, i) => isCutOff(i)) && (
          <Text
            x={4 + mines / 2}
            y={height - 12}
            text="Miners and their hash power"
            hue="gray"
            size={13}
            weight={500}
          />
        )}
      {day && !isPlanning && (
        <Text
          x={4 + mines / 2}
          y={height - (isWide ? 12 : 8)}
          text={`${rivals} machines against your ${machinesOf(facts.customerShare, facts.customerShare)}`}
          hue="blue"
          size={font}
        />
      )}
      <Trade {...picture} layout={layout} />
      {parcels.map((message) => (
        <Parcel
          key={message.id}
          message={message}
          from={[xs.get(message.from)!, roof]}
          to={[xs.get(message.to)!, roof]}
          scale={scale}
          isShopRobbed={isRobbed(facts)}
        />
      ))}
      {isWide && remark && (
        <Bubble x={layout.customer - 6} y={middle - 62} text={remark} size={16} />
      )}
      {opened && <OpenBlocks blocks={opened} width={width} height={street} />}
      {contest === "lottery" && <Lottery {...{ facts, xs, width }} height={street} />}
      {contest === "election" && <Election {...{ facts, xs, width }} height={street} />}
      {day && <Day {...day} time={picture.time} width={width} />}
      {!opened && !won && !contest && (
        <Chain {...{ facts, width, deciding }} heights={layout.rows} largest={layout.block} />
      )}
      {you !== null && hasEarned && (
        <Bubble
          x={xs.get(you)!}
          y={street + 28}
          text="Payday! +1 coin"
          hue="good"
          size={font}
          shift={isWide ? 0 : -30}
        />
      )}
      {ending && (
        <>
          <Bubble
            x={layout.shop - 24 * scale}
            y={street + (isWide ? 36 : 32)}
            shift={(isWide ? 64 : 16) - measure(ending.shop, isWide ? 18 : font) / 2}
            text={ending.shop}
            hue={ending.isTheft ? "bad" : "good"}
            size={isWide ? 18 : font}
          />
          <Bubble
            x={layout.customer - 4}
            y={street + (isWide ? 36 : 32)}
            shift={isWide ? 0 : -7}
            text={ending.customer}
            size={font}
          />
        </>
      )}
      {ending === null && headline !== null && deciding === null && !isPublishing && (
        <Chip
          x={
            links
              ? width / 2
              : Math.min(layout.shop, width - 44 * scale - measure(headline, font) / 2 - 10)
          }
          y={links ? (isWide ? 19 : 14) : street + 8}
          text={headline}
          hue={
            sale === "reversed"
              ? "bad"
              : sale === "delivered" && !isAtRisk(facts.blocks)
                ? "good"
                : "warning"
          }
          size={font}
        />
      )}
    </g>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: ({ facts, deciding }) =>
    deciding === null
      ? `${facts.miners.map(({ id, tip }) => `${id} is at block ${tip.height}`).join(", ")}. ${facts.headline ?? ""}`
      : `${deciding} is at block ${facts.blocks.find(({ followers }) => followers.includes(deciding))?.height ?? 0}.`,
  Picture,
} satisfies Drawing<Town>;
