/** The generals as an airplane's flight computers, for which “attack” means “climb.” */
import type { General, Siege } from "../../../protocols/byzantine-generals/siege.ts";
import {
  Arrow,
  At,
  Bubble,
  Chip,
  Clickable,
  Crown,
  EDGE,
  Explained,
  SCENERY,
  Scenery,
  SURFACE,
  Text,
  tint,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Envelope, useDrafts } from "./parts/Envelope.tsx";
import { Face, HUES, Officer } from "./parts/Props.tsx";
import { inFlight, planIn } from "./parts/trips.ts";

const WORDS = { attack: "climb", retreat: "dive" } as const;
const TILTS = { victory: -7, safe: 11, split: 0 };
const CLOUD = "M-50 14 a18 18 0 0 1 8 -34 a28 28 0 0 1 52 -8 a22 22 0 0 1 36 42 Z";

const wordFor = ({ isTraitor, obeys }: General) =>
  isTraitor ? "faulty" : obeys ? WORDS[obeys] : "…";

function Picture({
  facts: { commander, lieutenants, outcome, hasEnvelopes },
  width,
  height,
  messages,
}: PictureProps<Siege>) {
  const scale = width / 720;
  const computers = [commander, ...lieutenants].slice(0, 4);
  const liar = computers.findIndex(({ isTraitor }) => isTraitor);
  const topOf = (i: number) => [(124 * i - 186) * scale, -54 * scale] as const;
  // The longest arrows are drawn first, so that no arrow covers a label.
  const farthestFirst = [...computers.entries()].toSorted(
    ([a], [b]) => Math.abs(b - liar) - Math.abs(a - liar),
  );
  const tilt = outcome ? TILTS[outcome] : 0;
  const [first] = lieutenants;
  const tally = first?.obeys && first.votes.map(({ plan }) => WORDS[plan ?? "retreat"]).join(", ");
  // The labels don't shrink on a phone, so the plane needs a deeper belly to hold them.
  const belly = scale < 1 ? 136 : 92;
  const draftOf = useDrafts(commander.id);
  const middle = height / 2 + (hasEnvelopes ? 28 : 0);
  const outline = { stroke: EDGE, strokeWidth: 2.5 };
  return (
    <g>
      <Scenery width={width} height={height} rx={12} fill={SCENERY.sky} />
      {[0.85, 0.2].map((x) => (
        <At key={x} x={x * width} y={0.9 * height} scale={scale}>
          <path d={CLOUD} style={{ fill: `light-dark(${SURFACE}, ${SCENERY.metal})` }} />
        </At>
      ))}
      <At x={width / 2} y={middle} rotate={tilt}>
        <At scale={scale}>
          <path
            d={`M-330 -60 L-335 -150 H-290 L-215 -60 Z M-60 ${belly} l-70 70 h55 l165 -70 Z`}
            {...outline}
            style={{ fill: tint("blue", 0.6) }}
          />
          <path
            d={`M-330 -60 H230 Q310 -56 345 20 Q340 ${belly} 250 ${belly} H-230 Q-315 ${belly - 26} -330 -60 Z`}
            {...outline}
            style={{ fill: `light-dark(${SURFACE}, ${SCENERY.stone})` }}
          />
          <path d="M268 -34 Q300 -24 318 0 H268 Z" {...outline} style={{ fill: SCENERY.water }} />
        </At>
        {!hasEnvelopes &&
          farthestFirst.map(([i, { id, votes }]) => {
            const trip = inFlight(messages, computers[liar]?.id, id);
            const progress = trip?.progress ?? 1;
            const plan = trip
              ? planIn(trip)
              : votes.find(({ from }) => from === computers[liar]?.id)?.plan;
            return (
              plan && (
                <Arrow
                  key={id}
                  from={topOf(liar)}
                  to={topOf(i)}
                  bend={
                    Math.sign(i - liar) *
                    (scale < 1 ? 36 * Math.abs(i - liar) - 10 : 50 * Math.abs(i - liar) - 30)
                  }
                  hue={HUES[plan]}
                  label={progress > 0.5 ? WORDS[plan] : undefined}
                  progress={progress}
                  isDashed={trip !== undefined}
                  width={3}
                />
              )
            );
          })}
        {computers.map((general, i) => {
          const { id, isTraitor, obeys } = general;
          const hue = isTraitor ? "bad" : obeys ? HUES[obeys] : "gray";
          return (
            <At key={id} x={(124 * i - 186) * scale}>
              {hasEnvelopes &&
                lieutenants
                  .filter((to) => to !== general)
                  .map(({ id: to }, k, { length }) => {
                    const plan = draftOf(id, to);
                    return (
                      <At key={to} y={-62 * scale - (length - k - 0.5) * (scale < 1 ? 42 : 43)}>
                        <Envelope
                          {...{ to, plan }}
                          from={id}
                          topic={general === commander ? "order" : "report"}
                          width={scale < 1 ? 56 : 96}
                          height={38}
                          // Only one computer can be faulty at a time.
                          isLocked={liar >= 0 && liar !== i}
                        >
                          <Explained as="Envelope: a message to the computer with this face">
                            <Face
                              id={to}
                              hasHorns={false}
                              {...(scale < 1 ? { y: -9, size: 15 } : { x: -27, y: 4, size: 24 })}
                            />
                          </Explained>
                          <Text
                            {...(scale < 1 ? { y: 7, size: 13 } : { x: 15, y: 4, size: 16 })}
                            text={WORDS[plan]}
                            hue={HUES[plan]}
                          />
                        </Envelope>
                      </At>
                    );
                  })}
              <At scale={scale}>
                <Clickable subject={{ type: "node", id }} x={-52} y={-56} width={104} height={90}>
                  <rect
                    x={-46}
                    y={-50}
                    width={92}
                    height={78}
                    rx={8}
                    {...outline}
                    style={{ fill: tint(hue) }}
                  />
                  <Officer
                    id={id}
                    y={-4}
                    size={62}
                    hasHorns={isTraitor}
                    mood={outcome === "safe" ? "worried" : obeys ? "happy" : "neutral"}
                  />
                </Clickable>
              </At>
              {general === commander && <Crown y={-38 * scale} size={22 * scale} />}
              <At y={56 * scale} rotate={-tilt}>
                <Chip
                  x={scale < 1 && general === commander ? -10 : 0}
                  y={scale < 1 ? 1 : -13}
                  text={id}
                  size={13}
                />
                <Chip
                  y={scale < 1 ? 26 : 13}
                  text={wordFor(general)}
                  hue={hue}
                  look="solid"
                  size={scale < 1 ? 13 : 15}
                />
              </At>
            </At>
          );
        })}
      </At>
      {outcome === "safe" && (
        <Bubble
          x={0.9 * width}
          {...(scale < 1
            ? { y: middle + 76, side: "below" as const, shift: -14 }
            : { y: middle - 6, shift: 14 })}
          text="My coffee!"
          size={scale < 1 ? 13 : 17}
        />
      )}
      {!hasEnvelopes && first && tally && !first.isTraitor && (
        <Chip
          x={width / 2}
          y={scale < 1 ? 15 : 22}
          text={`${first.id}’s votes: ${tally}`}
          size={scale < 1 ? 13 : 16}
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
  describe: ({ facts }) =>
    [facts.commander, ...facts.lieutenants].map((one) => `${one.id}: ${wordFor(one)}.`).join(" "),
  Picture,
} satisfies Drawing<Siege>;
