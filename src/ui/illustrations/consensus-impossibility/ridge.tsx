/** The run as a snowball, which stays on a ridge for as long as both decisions are possible. */
import type { Ridge } from "../../../protocols/consensus-impossibility/valence.ts";
import {
  Arrow,
  At,
  Bubble,
  Chip,
  Clickable,
  color,
  Person,
  SCENERY,
  Scenery,
  Text,
  tint,
  Token,
  useEnvironment,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Mail } from "./parts/Mail.tsx";
import { Bridge, Cabin, hueFor, Imp, nameOf, Token as Ballot, valueOf } from "./parts/Places.tsx";
import { SNOW } from "./parts/Snowman.tsx";

const CHOICES = ["Hold Alice’s text", "Hold Carol’s text"];
const scaleOf = (width: number): number => (width > 500 ? 1 : 0.62);

function verdictOf({ reachable, hikers, isEndless }: Ridge): string {
  if (reachable.length < 2) return `Settled: it must be ${nameOf(reachable[0] ?? null)}`;
  const round = Math.max(...hikers.map((one) => one.round));
  return isEndless && round > 1
    ? `Round ${round}: still bivalent`
    : "Bivalent: it can go either way";
}

function Slopes({ facts, width, height, time }: PictureProps<Ridge>) {
  const { you } = useEnvironment();
  const scale = scaleOf(width);
  const [peak, ground, middle] = [0.27 * height, 0.54 * height, width / 2];
  const isOpen = facts.reachable.length > 1;
  const tilt = isOpen ? 0 : facts.reachable[0] === 1 ? -1 : 1;
  const size = scale < 1 ? 13 : 17;
  return (
    <>
      <Scenery width={width} height={height} rx={12} fill={SCENERY.night} />
      <rect
        y={ground - 1}
        width={width}
        height={height - ground}
        rx={12}
        style={{ fill: tint("blue", 0.07) }}
      />
      <path
        d={`M${0.22 * width} ${ground} L${middle} ${peak} L${0.78 * width} ${ground}`}
        strokeWidth={2}
        style={{ fill: tint("blue", 0.07), stroke: tint("blue", 0.5) }}
      />
      {([1, 0] as const).map((value) => {
        const xAt = (share: number) => middle + (value === 1 ? -share : share) * width;
        return (
          <g key={value}>
            {isOpen && (
              <Arrow
                from={[xAt(0.07), peak + 6]}
                to={[xAt(0.28), ground - 24 * scale]}
                hue={hueFor(value)}
                width={5 * scale}
                isDashed
              />
            )}
            {/* These labels would give away the role-play’s answers. */}
            {isOpen && you === null && !facts.isEndless && (
              <Chip
                x={xAt(scale < 1 ? 0.31 : 0.26)}
                y={peak + 2}
                text={
                  value === facts.fallback
                    ? "If everyone\nsees a tie"
                    : `If two see\n${nameOf(value)} win`
                }
                hue={hueFor(value)}
                size={size}
              />
            )}
            <At
              x={xAt(0.39)}
              y={ground}
              scale={scale}
              opacity={facts.reachable.includes(value) ? 1 : 0.25}
            >
              {value === 1 ? <Cabin /> : <Bridge />}
            </At>
          </g>
        );
      })}
      <At
        x={middle + 0.27 * tilt * width}
        y={(isOpen ? peak : ground - 8) - 34 * scale}
        scale={scale}
        rotate={360 * tilt}
      >
        <g
          transform={`rotate(${isOpen ? 14 * Math.sin(time / 40_000) : 0} 0 34)`}
          style={{ fill: SNOW, stroke: color("blue") }}
        >
          <circle r={34} strokeWidth={2.5} />
          <path d="M-11 -9 v4 M11 -9 v4" strokeWidth={6} />
          <path d={isOpen ? "M-12 13 q4 -6 8 0 t8 0 t8 0" : "M-12 8 q12 16 24 0"} strokeWidth={3} />
        </g>
      </At>
      <Chip
        x={middle}
        y={24}
        text={verdictOf(facts)}
        hue={isOpen ? "orange" : hueFor(facts.reachable[0] ?? null)}
        look="solid"
        size={size}
      />
      {!facts.isEndless && (
        <Text
          x={middle}
          y={ground}
          text={`Fallback: ${facts.fallback === "coin" ? "coin flip" : nameOf(facts.fallback)}`}
          size={size}
        />
      )}
    </>
  );
}

/** Draws the two texts that are racing to the middle hiker, and the scheduler, who holds one of them. */
function Race({ facts: { hikers, reachable }, width, height, messages }: PictureProps<Ridge>) {
  const scale = scaleOf(width);
  const incoming = messages
    .filter(({ to }) => to === hikers[1]?.id)
    .toSorted((a, b) => a.id - b.id);
  const texts = [0, 2].map((i) => incoming.find(({ from }) => from === hikers[i]?.id));
  const first = texts.findIndex((text) => text?.fate === "arrived");
  const xOf = (side: number, share: number) => width * (0.5 + (2 * side - 1) * share);
  const y = 0.76 * height;
  return (
    <>
      {texts.map(
        (text, side) =>
          text && (
            <g key={side}>
              <Arrow
                from={[xOf(side, 0.3), y]}
                to={[xOf(side, 0.06), y]}
                isDashed={side !== first}
              />
              <At x={xOf(side, side === first ? 0.13 : 0.2)} y={y}>
                <Clickable
                  subject={{ type: "choice", label: CHOICES[side]! }}
                  x={-38 * scale}
                  y={-38 * scale}
                  width={76 * scale}
                  height={76 * scale}
                >
                  <Ballot
                    value={valueOf(text)}
                    size={48 * scale}
                    isProposal={!text.label.startsWith("vote")}
                  />
                </Clickable>
              </At>
            </g>
          ),
      )}
      <At
        x={first < 0 ? width / 2 : xOf(1 - first, 0.2)}
        y={first < 0 ? 0.41 * height : y - 62 * scale}
      >
        <Token
          choices={CHOICES}
          x={-36 * scale}
          y={-42 * scale}
          width={72 * scale}
          height={84 * scale}
        >
          <At scale={scale}>
            <Imp isBeaten={reachable.length < 2} />
          </At>
        </Token>
      </At>
    </>
  );
}

function Picture(picture: PictureProps<Ridge>) {
  const { facts, width, height, messages } = picture;
  const { you } = useEnvironment();
  const scale = scaleOf(width);
  const size = scale < 1 ? 13 : 16;
  return (
    <g>
      <Slopes {...picture} />
      {facts.isEndless && <Mail {...picture} scale={scale} />}
      {facts.hikers.map(({ id, step, value, proposal, round, reason }, i) => {
        const received = messages.filter(({ to, fate }) => to === id && fate === "arrived").length;
        // Only a hiker who has seen a tie can be unsure or fall back.
        const hasSeenTie = step === "proposing" ? proposal === null : reason === "fallback";
        const isProposing = step === "proposing" && you !== null;
        const said = isProposing ? proposal : value;
        return (
          <At key={id} x={width * (0.15 + 0.35 * i)} y={0.74 * height}>
            <Person
              id={id}
              size={84 * scale}
              mood={
                step === "decided" ? "happy" : facts.reachable.length > 1 ? "worried" : "neutral"
              }
            />
            {you === null && !facts.isEndless && hasSeenTie && (
              <Bubble
                x={(i === 2 ? -34 : 34) * scale}
                y={(i === 2 ? 24 : -24) * scale}
                side={i === 2 ? "left" : "right"}
                text={scale < 1 ? "A tie!" : "I saw a tie!"}
                size={size}
              />
            )}
            <Text
              y={42 * scale + 16}
              text={
                facts.isEndless
                  ? `${id}: ${received} ${received === 1 ? "text" : "texts"}`
                  : `${id}, round ${round}`
              }
              size={size}
              weight={500}
            />
            <Chip
              y={42 * scale + 42}
              text={
                said === null
                  ? "Unsure"
                  : isProposing
                    ? `saw ${nameOf(said)} win`
                    : `votes ${nameOf(said)}`
              }
              hue={hueFor(said)}
              look="solid"
              size={size}
            />
          </At>
        );
      })}
      {you === null ? (
        <At x={width / 2} y={0.41 * height} scale={scale}>
          <Imp isBeaten={facts.reachable.length < 2} />
        </At>
      ) : (
        <Race {...picture} />
      )}
    </g>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: ({ facts }) => `${verdictOf(facts)}.`,
  Picture,
} satisfies Drawing<Ridge>;
