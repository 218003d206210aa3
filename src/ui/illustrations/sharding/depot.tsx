/** The depot: the shards' counters, the directory with its map, Alice with her cache, and the panda's whereabouts. */
import type { Counter, Depot } from "../../../protocols/sharding/depot.ts";
import {
  At,
  Chip,
  Clickable,
  color,
  Emblem,
  Explained,
  Link,
  Machine,
  Mark,
  Person,
  Speech,
  Text,
  Token,
  useEnvironment,
  type Drawing,
  type PictureProps,
  type Point,
  type Traveler,
} from "../kit/index.ts";
import { Booth, hueOfShard, isAside, Card, Ranges, Room, Stock } from "./parts/Booth.tsx";
import { knowsPandaOwner, outcomeOf, verdictOn } from "./parts/dinner.ts";
import { Islands } from "./parts/Islands.tsx";
import { Signpost } from "./parts/Signpost.tsx";

/** Returns the key that a handover between two shards is about. */
const focusOf = (counters: readonly Counter[]) => (counters.length === 2 ? 420 : undefined);

/** The legend's entries for an outdated row. A copy isn't served yet, so it does no harm. */
const STALE = {
  row: {
    as: "Stale row: it doesn’t have the latest write",
    forChild: "Uh-oh: this card has old news",
  },
  copy: {
    as: "Stale copy: it still needs the latest write",
    forChild: "Clock: this copy has old news",
  },
} as const;

/** Draws a shard's ranges, and its rows as cards. */
function Shelves({
  counter,
  facts: { panda, discardedBy, counters },
  width,
  isWide,
}: {
  readonly facts: Depot;
  readonly counter: Counter;
  readonly width: number;
  readonly isWide: boolean;
}) {
  const step = isWide ? 29 : 22;
  const box = Math.min(width - 12, isWide ? 118 : 100);
  // While a write is on its way, the fenced row is still the latest one that any shard has stored.
  const latest = panda.isSaved
    ? panda.city
    : counters
        .flatMap(({ rows }) => rows)
        .find(({ key, standing }) => key === "420" && standing === "fenced")?.city;
  return (
    <>
      <Ranges focus={focusOf(counters)} counter={counter} size={isWide ? 16 : 13} step={step} />
      {counter.rows.map(({ key, city, standing }, i) => (
        <At key={key} y={step * (counter.ranges.length + i + 0.5) + 2}>
          <Clickable
            subject={{ type: "choice", label: `Row ${key}` }}
            x={-box / 2 - 4}
            y={-step / 2}
            width={box + 8}
            height={step}
          >
            <Card
              text={`${key} ${city}`}
              width={box}
              height={step - 3}
              size={isWide ? 16 : 13}
              isDashed={standing === "copy"}
              hue={standing === "fenced" ? "gray" : undefined}
            />
            {key === "420" && box >= 100 && (
              <Emblem name="panda" x={4 - box / 2} size={isWide ? 26 : step} />
            )}
            {key === "420" &&
              latest &&
              city !== latest &&
              (panda.isSaved || standing === "copy") && (
                <Explained {...STALE[standing === "copy" ? "copy" : "row"]}>
                  <Mark
                    kind={standing === "copy" ? "waiting" : "alert"}
                    x={box / 2 - 2}
                    size={0.75 * step}
                  />
                </Explained>
              )}
          </Clickable>
        </At>
      ))}
      {discardedBy === counter.id && (
        <At y={step * (counter.ranges.length + counter.rows.length + 1)}>
          <Emblem name="wastebasket" x={8 - box / 2} size={1.1 * step} />
          <Chip x={12} text={`420 ${panda.city}`} look="gone" size={isWide ? 16 : 13} />
        </At>
      )}
    </>
  );
}

/** Lists which shard has which range. */
function Routes({
  routes,
  step,
  focus,
}: {
  readonly focus?: number | undefined;
  readonly routes: Depot["map"];
  readonly step: number;
}) {
  return routes.map(({ range, owner }, i) =>
    isAside(range, focus) ? (
      <Text key={range} y={step * i} text={`${range} ${owner}`} size={13} weight={400} hue="gray" />
    ) : (
      <Chip
        key={range}
        y={step * i}
        text={`${range} ${owner}`}
        hue={hueOfShard(owner)}
        size={13}
        width={88}
      />
    ),
  );
}

/** Returns a clerk's mood, which depends only on the clerk's own ranges. */
function moodOf({ ranges }: Counter) {
  return ranges.every(({ standing }) => standing === "served") ? "happy" : "neutral";
}

const isWriting = ({ panda }: Depot) => panda.city !== null && !panda.isSaved;

/** The role-play's choice that sends a write back to the client. */
const REFUSE = "Refuse it";

interface SpotProps {
  readonly label: string;
  /** The middle of the top edge. */
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly height: number;
  /** The label's center, from that point. */
  readonly tag: Point;
}

/** Marks a place to which the learner can carry a write. */
function Spot({ label, x, y, width, height, tag }: SpotProps) {
  return (
    <Clickable subject={{ type: "choice", label }} x={x - width / 2} {...{ y, width, height }}>
      <Chip x={x + tag[0]} y={y + tag[1]} text={label} hue="blue" size={13} />
    </Clickable>
  );
}

/** Returns a message's label. A refusal and a handover are shortened for a phone, and put in plain words for a child. */
function labelOf({ label, fate }: Traveler, isWide: boolean, isForChild: boolean): string {
  if (label === "ask dir")
    return isForChild ? "Not mine!" : isWide ? "refused: ask dir" : "refused";
  if (!label.startsWith("handover")) return label;
  if (isForChild) return "Your turn!";
  return isWide ? label : fate === "lost" ? "handover" : label.replace("420 = ", "");
}

const WIDE = { booth: 176, directory: 112, islands: 180, alice: 78, aliceY: 335, lower: 262 };
const NARROW = { booth: 132, directory: 98, islands: 104, alice: 46, aliceY: 238, lower: 190 };

function Picture(props: PictureProps<Depot>) {
  const { facts, width, height } = props;
  const { you, actionOn, isForChild, isCutEitherWay, nodeOf } = useEnvironment();
  // Until the learner has dealt with the next write, a look at the new owner would give that decision away.
  const isInSuspense =
    facts.panda.isSaved &&
    facts.counters.some(
      ({ id, ranges }) => id === you && ranges.some(({ standing }) => standing === "fenced"),
    ) &&
    verdictOn(facts.panda).hue === "good";
  const deciding = isInSuspense ? you : props.deciding;
  const isWide = width > 500;
  const { booth, directory, islands, alice, aliceY, lower } = isWide ? WIDE : NARROW;
  const isPair = facts.counters.length === 2;
  // The directory repeats its order until the move ends, which would only distract from a decision.
  const messages = props.messages.filter(({ from }) => !deciding || from !== "dir");
  const isUnanswered = messages.some(({ to, fate }) => to === "dir" && fate === "lost");
  const isStranded = isPair
    ? facts.panda.dinner === null && isCutEitherWay("s2", "s3")
    : isUnanswered && !knowsPandaOwner(facts.cache);
  const panda = { ...facts.panda, isStranded };
  // The client learns a second range only after the old owner has refused her write.
  const isRerouted = isPair && facts.cache.length > 1;
  const isFoundWithoutDirectory =
    nodeOf("dir")?.status === "crashed" &&
    !isUnanswered &&
    messages.some(({ label, fate }) => label.startsWith("420 = ") && fate === "arrived");
  const outcome = outcomeOf(panda, isRerouted || isFoundWithoutDirectory);
  const isHungry = outcome === "bad";
  const boothWidth = isPair ? (isWide ? 224 : 122) : width / 4 - (isWide ? 16 : 4);
  const xOf = (i: number) =>
    isPair
      ? width / 2 + (i - 0.5) * (width - boothWidth - (isWide ? 32 : 6))
      : (width * (i + 0.5)) / 4;
  const hasRoomForStock = ({ ranges, rows }: Counter) =>
    isPair ? isWide : ranges.length + rows.length < 4;
  const floor = booth + 12;
  const mapHeight = isWide ? 158 : 134;
  const [dirX, aliceX] = [directory / 2 + (isForChild ? 17 : 8), width / 2 - 4];
  // On a phone, the directory's links keep far enough from the edge for their labels.
  const wireX = isWide ? dirX : 74;
  // A shard can't see the client's cache, so a role-play leaves it out.
  const cache = you ? [] : facts.cache;
  const isOutdated =
    cache.length === 1 && !facts.map.some(({ range }) => range === cache[0]!.range);
  const flying = messages.filter(({ fate }) => fate === "flying");
  // A confirmation that is still far away would tell the learner that the handover arrived.
  const known = messages.filter(
    ({ from, to, label, progress }) =>
      !deciding ||
      from === deciding ||
      (to === deciding && (label !== "accepted" || progress > 0.85)),
  );
  const write = actionOn({ type: "choice", label: REFUSE })
    ? flying.find(({ from }) => from === "c1")
    : undefined;
  const shown =
    flying.length > 0
      ? known.filter((one) => one.fate !== "arrived" && one !== write)
      : known.slice(-1);
  const hasMessage = (a: string, b: string) =>
    shown.some(({ from, to }) => [from, to].includes(a) && [from, to].includes(b));
  const link = (a: string, b: string, from: Point, to: Point, isKept = false) =>
    (isKept || hasMessage(a, b)) && (
      <Link
        key={a + b}
        a={a}
        b={b}
        from={from}
        to={to}
        messages={shown.map((one) => ({ ...one, label: labelOf(one, isWide, isForChild) }))}
        // On a phone, the client stands too close to the directory for a label.
        hasLabel={isWide || b !== "c1"}
      />
    );
  return (
    <>
      <Room
        width={width}
        height={height}
        floor={floor - 14}
        outcome={deciding ? undefined : outcome}
      />
      {facts.counters.map((counter, i) => (
        <Booth
          key={counter.id}
          id={counter.id}
          x={xOf(i)}
          y={12}
          width={boothWidth}
          height={booth}
          hasFreeCorner={you !== counter.id}
          mood={deciding ? "neutral" : isHungry ? "sad" : moodOf(counter)}
        >
          {hasRoomForStock(counter) && (!deciding || deciding === counter.id) && (
            <At y={booth - 37}>
              <Stock counter={counter} width={boothWidth} />
            </At>
          )}
          {deciding && deciding !== counter.id ? (
            <Text y={40} text="?" size={34} hue="gray" />
          ) : (
            <Shelves counter={counter} facts={facts} width={boothWidth} isWide={isWide} />
          )}
        </Booth>
      ))}
      {facts.counters.length === 1 &&
        [1, 2, 3].map((i) => (
          <At key={i} x={xOf(i)} y={12}>
            <rect
              x={3 - boothWidth / 2}
              width={boothWidth - 6}
              height={booth}
              rx={6}
              strokeWidth={2}
              strokeDasharray="7 6"
              style={{ fill: "none", stroke: color("gray") }}
            />
            <Text y={booth / 2} text={"Opening\nsoon"} size={isWide ? 18 : 13} hue="gray" />
          </At>
        ))}
      {isPair && isWide && !deciding && facts.counters.some(({ rows }) => rows.length > 0) && (
        <At x={width / 2} y={floor}>
          <Signpost counters={facts.counters} />
        </At>
      )}
      <Machine
        id="dir"
        x={dirX}
        y={height - 7 - mapHeight / 2}
        width={directory}
        height={mapHeight}
        hue="gray"
      >
        <At y={(isWide ? 30 : 25) - mapHeight / 2}>
          {deciding ? (
            <Text y={42} text="?" size={34} hue="gray" />
          ) : nodeOf("dir")?.status === "crashed" ? (
            <Text y={42} text="down" size={isWide ? 24 : 16} />
          ) : (
            <Routes
              routes={facts.map}
              focus={focusOf(facts.counters)}
              step={(mapHeight - (isWide ? 58 : 50)) / Math.max(3, facts.map.length - 1)}
            />
          )}
        </At>
      </Machine>
      {!deciding && (
        <At x={width - islands - 6} y={lower}>
          <Islands panda={panda} outcome={outcome} width={islands} height={height - lower - 7} />
        </At>
      )}
      <Person
        id="c1"
        x={aliceX}
        y={aliceY}
        size={alice}
        mood={isHungry ? "sad" : isWriting(facts) ? "neutral" : undefined}
      />
      <At x={aliceX} y={aliceY + alice / 2 + 10}>
        <Text
          text={cache.length > 0 ? (isForChild ? "c1 remembers" : "c1’s cache") : "c1"}
          size={13}
        />
        <At y={20}>
          <Routes routes={cache.slice(0, isWide ? 3 : 2)} step={22} />
          {isOutdated && (
            <Chip
              x={isWide ? 50 : 0}
              y={isWide ? 0 : 22}
              anchor={isWide ? "start" : "middle"}
              text="out of date"
              hue="warning"
              size={13}
            />
          )}
        </At>
      </At>
      {facts.counters.map(({ id }, i) => [
        link(
          "c1",
          id,
          [aliceX + (xOf(i) - aliceX) / 10, aliceY - alice / 2 - 4],
          [xOf(i), floor + 2],
          isPair,
        ),
        link("dir", id, [wireX, height - 9 - mapHeight], [Math.max(wireX, xOf(i) - 20), floor + 2]),
      ])}
      {link(
        "dir",
        "c1",
        [dirX + directory / 2 + 2, aliceY + 10],
        [aliceX - alice / 2, aliceY + 10],
        true,
      )}
      {isPair &&
        link("s2", "s3", [xOf(0) + boothWidth / 2, 54], [xOf(1) - boothWidth / 2, 54], true)}
      {!write &&
        !(isPair && isStranded) &&
        (!isPair || deciding || messages.some(({ from, to }) => from === "c1" || to === "c1")) &&
        (isWide ||
          (isPair &&
            !you &&
            !hasMessage("c1", "s2") &&
            !hasMessage("c1", "s3") &&
            !actionOn({ type: "link", from: "c1", to: "s2" }))) &&
        (isWide ? (
          <Speech id="c1" x={aliceX + 32} y={aliceY - 4} side="right" max={116} />
        ) : (
          <Speech id="c1" x={aliceX} y={aliceY - alice / 2 - 3} max={100} size={13} />
        ))}
      {write && (
        <>
          <Spot
            label="Store it"
            x={xOf(0)}
            y={8}
            width={boothWidth + 4}
            height={booth + 6}
            tag={[boothWidth / 2 + 30, 0.7 * booth]}
          />
          <Spot
            label={REFUSE}
            x={aliceX}
            y={aliceY - alice / 2 - 24}
            width={alice + 36}
            height={alice + 24}
            tag={[0, 10]}
          />
          <At x={xOf(0) + (isWide ? 80 : 100)} y={floor + (isWide ? 46 : 24)}>
            <Token choices={[REFUSE]} x={-60} y={-17} width={120} height={34}>
              <Card text={write.label.replace("write ", "")} width={110} height={26} />
            </Token>
          </At>
        </>
      )}
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: ({ facts, deciding }) =>
    facts.counters
      .filter(({ id }) => !deciding || id === deciding)
      .map(
        ({ id, ranges, rows }) =>
          `${id} has ${[...ranges.map(({ text, standing }) => `${text} (${standing})`), ...rows.map(({ key, city }) => `${key} = ${city}`)].join(", ")}.`,
      )
      .join(" ") + (deciding ? "" : ` ${verdictOn(facts.panda).text}`),
  Picture,
} satisfies Drawing<Depot>;
