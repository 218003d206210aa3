/** Three hikers on a mountain, with their phones, their texts, and the scheduler that grabs some of them. */
import type { Hiker, Mountain } from "../../../protocols/consensus-impossibility/mountain.ts";
import {
  along,
  Arrow,
  At,
  Chip,
  Clickable,
  color,
  Emblem,
  Head,
  Link,
  Mark,
  Person,
  SCENERY,
  Text,
  tint,
  useEnvironment,
  type Drawing,
  type Mood,
  type PictureProps,
  type Point,
} from "../kit/index.ts";
import { Blizzard } from "./parts/Blizzard.tsx";
import { Phone } from "./parts/Phone.tsx";
import { Bridge, Cabin, hueFor, Imp, nameOf, Pine, Token, valueOf } from "./parts/Places.tsx";

interface Layout {
  readonly hikers: readonly Point[];
  /** A strip has room for only the second hiker's phone. */
  readonly phones: readonly (Point | null)[];
  readonly imp: Point;
  readonly horizon: number;
  readonly person: number;
  readonly row: number;
  readonly props: number;
}

const WIDE: Layout = {
  hikers: [
    [360, 84],
    [554, 346],
    [166, 346],
  ],
  phones: [
    [460, 78],
    [660, 350],
    [60, 350],
  ],
  imp: [360, 250],
  horizon: 140,
  person: 76,
  row: 29,
  props: 1,
};
const NARROW: Layout = {
  hikers: [
    [164, 52],
    [256, 262],
    [114, 262],
  ],
  phones: [
    [240, 58],
    [328, 268],
    [42, 268],
  ],
  imp: [185, 190],
  horizon: 100,
  person: 44,
  row: 20,
  props: 0.55,
};
const STRIP: Layout = {
  hikers: [
    [335, 116],
    [490, 116],
    [180, 116],
  ],
  phones: [null, [566, 96], null],
  imp: [335, 36],
  horizon: 110,
  person: 60,
  row: 24,
  props: 0.7,
};
const NARROW_STRIP: Layout = {
  hikers: [
    [142, 112],
    [248, 112],
    [40, 112],
  ],
  phones: [null, [322, 120], null],
  imp: [180, 36],
  horizon: 46,
  person: 40,
  row: 17,
  props: 0.4,
};
/** From this round on, a hiker who hasn't decided looks worried. */
const LONG = 4;
/** Where the trees stand, as fractions of the picture. */
const PINES = [
  [0.04, 0.54],
  [0.11, 0.57],
  [0.17, 0.5],
  [0.84, 0.52],
  [0.9, 0.57],
  [0.96, 0.52],
] as const;

function Landscape({
  facts,
  width,
  height,
  deciding,
  layout: { horizon, props },
}: PictureProps<Mountain> & { readonly layout: Layout }) {
  const { isForChild } = useEnvironment();
  const peaks = [0.5, 0.12, 0.6, 0.3, 0.05, 0.4, 0.62, 0.1, 0.5].map(
    (y, i) => `L${(i * width) / 8} ${(0.2 + y) * horizon}`,
  );
  return (
    <g>
      <rect
        width={width}
        height={height}
        rx={12}
        style={{ fill: isForChild ? SCENERY.sky : SCENERY.night }}
      />
      <path
        d={`M0 ${horizon + 9} ${peaks.join(" ")} V${horizon + 9} Z`}
        style={{ fill: isForChild ? SCENERY.hill : SCENERY.sky }}
      />
      <rect
        y={horizon - 8}
        width={width}
        height={height - horizon + 8}
        rx={12}
        style={{ fill: isForChild ? SCENERY.grass : tint("blue", 0.07) }}
      />
      {height > 300 &&
        PINES.map(([x, y]) => (
          <At key={x} x={x * width} y={y * height} scale={props}>
            <Pine />
          </At>
        ))}
      {([1, 0] as const).map((bit) => {
        const arrivals = facts.hikers.filter(
          ({ hasArrived, value }) => deciding === null && hasArrived && value === bit,
        );
        const isAgreed = arrivals.length > 0 && facts.decisions.length === 1;
        return (
          <At key={bit} x={bit === 1 ? 80 * props : width - 80 * props} y={horizon}>
            <At scale={props}>
              {bit === 1 ? <Cabin /> : <Bridge />}
              <At y={isAgreed ? -96 : -120} opacity={isAgreed ? 1 : 0}>
                <Emblem name="helicopter" size={70} />
              </At>
              {arrivals.map(({ id }, i) => (
                <Head
                  key={id}
                  id={id}
                  x={34 * (i - (arrivals.length - 1) / 2)}
                  y={-10}
                  size={30}
                  mood={isAgreed ? "happy" : "sad"}
                />
              ))}
            </At>
            <Text y={18} text={nameOf(bit)} hue={hueFor(bit)} size={props < 1 ? 13 : 16} />
            {arrivals.length > 0 && !isAgreed && <Mark kind="alert" y={-92 * props} size={30} />}
          </At>
        );
      })}
    </g>
  );
}

/** Returns what a hiker has just told the others. */
function wordsOf({ step, value, proposal, hasFlipped }: Hiker) {
  if (step === "proposing")
    return {
      text: proposal === null ? "Unsure" : `saw ${nameOf(proposal)} win`,
      hue: hueFor(proposal),
    };
  return {
    text: `${step === "decided" ? "decided" : hasFlipped ? "flipped" : "votes"} ${nameOf(value)}`,
    hue: hueFor(value),
  };
}

/** Draws the texts in flight. The scheduler reaches out to each one that it's delaying. */
function Texts({
  facts,
  messages,
  deciding,
  layout,
}: PictureProps<Mountain> & { readonly layout: Layout }) {
  const placeOf = (id: string) => layout.hikers[facts.hikers.findIndex((one) => one.id === id)];
  const flying = messages.filter(
    ({ fate, label }) => fate === "flying" && deciding === null && !label.startsWith("decided"),
  );
  // Only the oldest text on each link is drawn, so that a delayed one stays in sight.
  return [...new Map(flying.toReversed().map((one) => [one.from + one.to, one])).values()].map(
    (message) => {
      const [from, to] = [placeOf(message.from), placeOf(message.to)];
      if (!from || !to) return null;
      const type = message.label.startsWith("vote") ? "Vote" : "Proposal";
      const isHeld = facts.delayed.some(
        (one) => one.from === message.from && one.to === message.to && one.type === type,
      );
      const [bend, size] = [20 * layout.props, 1.1 * layout.row];
      const [x, y] = along(from, to, 0.32 + 0.34 * message.progress, bend);
      const value = valueOf(message);
      return (
        <g key={message.id}>
          <Arrow
            from={from}
            to={to}
            bend={bend}
            gap={0.7 * layout.person}
            hue={hueFor(value)}
            width={1.6}
            isDashed
          />
          {isHeld && (
            <g style={{ stroke: color("orange") }}>
              <path
                d={`M${layout.imp[0]} ${layout.imp[1] + 18 * layout.props} Q${(x + layout.imp[0]) / 2} ${y + 30 * layout.props} ${x} ${y}`}
                strokeWidth={7 * layout.props}
                fill="none"
              />
              <circle cx={x} cy={y} r={0.7 * size} style={{ fill: color("orange") }} />
            </g>
          )}
          <Token x={x} y={y} value={value} size={size} />
        </g>
      );
    },
  );
}

function Picture(picture: PictureProps<Mountain>) {
  const { facts, width, height, deciding } = picture;
  const { nodeOf, you } = useEnvironment();
  const layout = height > 300 ? (width > 500 ? WIDE : NARROW) : width > 500 ? STRIP : NARROW_STRIP;
  const { person, phones, imp, props } = layout;
  const moodOf = ({ id, step, round }: Hiker): Mood => {
    if (nodeOf(id)?.status !== "up") return "asleep";
    if (step === "decided") return facts.decisions.length > 1 ? "sad" : "happy";
    return round >= LONG ? "worried" : "neutral";
  };
  return (
    <g>
      <Landscape {...picture} layout={layout} />
      {facts.blizzard && (
        <Blizzard
          {...facts.blizzard}
          time={picture.time}
          horizon={layout.horizon}
          {...{ width, height }}
        />
      )}
      {facts.hasLinks &&
        facts.hikers.map(({ id }, i) => {
          const next = (i + 1) % facts.hikers.length;
          return (
            <Link
              key={id}
              a={id}
              b={facts.hikers[next]!.id}
              from={layout.hikers[i]!}
              to={layout.hikers[next]!}
            />
          );
        })}
      <Texts {...picture} layout={layout} />
      {facts.isHostile && deciding === null && (
        <At x={imp[0]} y={imp[1]}>
          <At scale={phones[0] ? Math.max(0.7, props) : 0.8 * props}>
            <Imp isBeaten={facts.decisions.length > 0} />
          </At>
          {layout === WIDE && <Chip y={50} text="Scheduler" hue="orange" size={13} />}
        </At>
      )}
      {facts.hikers.map((hiker, i) => {
        const { id, step } = hiker;
        const [x, y] = layout.hikers[i]!;
        const phone = phones[i];
        const isHidden = deciding !== null && deciding !== id;
        const isSpeaking = step !== "idle" && !isHidden && nodeOf(id)?.status === "up";
        return (
          <g key={id}>
            {phone && (
              <At x={phone[0]} y={phone[1]}>
                <Phone
                  hiker={hiker}
                  senders={facts.hikers.map((one) => one.id)}
                  row={layout.row}
                  isHidden={isHidden}
                />
              </At>
            )}
            <At x={x} y={y}>
              <Clickable
                subject={{ type: "node", id }}
                x={-person / 2}
                y={-person / 2 - 4}
                width={person}
                height={person + 8}
              >
                <Person id={id} size={person} mood={isHidden ? "neutral" : moodOf(hiker)} />
              </Clickable>
              {!phone && nodeOf(id)?.status === "crashed" && (
                <Mark kind="cross" x={0.45 * person} y={-0.35 * person} size={0.45 * person} />
              )}
              <Chip y={person / 2 + 6} text={id === you ? "You" : id} size={13} />
              {isSpeaking && width > 500 && (
                <Chip
                  y={i === 0 && phone ? -person / 2 - 16 : person / 2 + 28}
                  {...wordsOf(hiker)}
                  look="solid"
                  size={13}
                />
              )}
              {hiker.hasFlipped && step === "voting" && (
                <At x={(i === 2 ? 0.62 : -0.62) * person} y={-0.25 * person}>
                  <Emblem name="coin" size={0.66 * person} />
                  <Token value={hiker.value} size={0.42 * person} />
                </At>
              )}
            </At>
          </g>
        );
      })}
    </g>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
    [720, 190],
    [360, 170],
  ],
  describe: ({ facts, deciding }) =>
    facts.hikers
      .filter(({ id }) => deciding === null || id === deciding)
      .map(
        (hiker) => `${hiker.id}: ${hiker.step === "idle" ? "no vote yet" : wordsOf(hiker).text}.`,
      )
      .join(" ") || "Three hikers have to agree.",
  Picture,
} satisfies Drawing<Mountain>;
