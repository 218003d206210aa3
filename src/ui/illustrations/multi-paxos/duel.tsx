/** A duel as a staircase. Each step is a ballot, with a place for every acceptance that it needs. */
import type { Duel } from "../../../protocols/multi-paxos/airport.ts";
import {
  At,
  Chip,
  color,
  EDGE,
  Explained,
  Machine,
  Mark,
  Person,
  SCENERY,
  Scenery,
  Speech,
  Text,
  tint,
  useEnvironment,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { ballotHue } from "./parts/hues.ts";
import { ServerFace } from "./parts/ServerFace.tsx";

const STEPS = 8;

function Picture({ facts: { attempts, quorum }, width, height }: PictureProps<Duel>) {
  const isWide = width > 500;
  const [span, floor] = [(width - 16) / STEPS, height - 30];
  const lowest = (isWide ? 56 : 68) + 26 * quorum;
  const promised = attempts.findLast(({ promisers }) => promisers.includes("n3"));
  const isWaiting = useEnvironment().nodeOf("c1")?.waitingSince !== undefined;
  const isStuck = attempts.length > 2 && isWaiting;
  const placeLabel = (acceptor: string | undefined, isFinal: boolean) => {
    if (!isWide) return acceptor ?? "–";
    return acceptor ? `${acceptor} accepts` : isFinal ? "no other" : "–";
  };
  const rise = (floor - lowest - 78) / (STEPS - 1);
  return (
    <>
      <Scenery width={width} height={height} rx={12} fill={SCENERY.sky} />
      <Person
        id="c1"
        x={0.1 * width}
        y={0.2 * height}
        size={0.22 * height}
        mood={isStuck ? "worried" : undefined}
      />
      <Speech id="c1" x={0.1 * width + 0.1 * height} y={0.17 * height} side="right" />
      <At x={0.57 * width} y={isWide ? 48 : 28}>
        <Machine id="n3" width={isWide ? 74 : 44} height={isWide ? 56 : 46}>
          <ServerFace state="follower" scale={isWide ? 1 : 0.6} />
        </Machine>
        {promised && (
          <Chip
            x={isWide ? -44 : -27}
            y={-12}
            anchor="end"
            text={`promised ${promised.ballot}`}
            hue={ballotHue(promised.ballot)}
            size={isWide ? 16 : 13}
          />
        )}
      </At>
      <Text x={width / 2} y={height - 15} text={`Each ballot needs ${quorum} servers to accept.`} />
      {attempts.map(({ ballot, owner, acceptors }, i) => {
        const top = floor - lowest - i * rise;
        const isChosen = acceptors.length >= quorum;
        const isOutbid = !isChosen && attempts.some((other) => other.ballot > ballot);
        const hue = ballotHue(ballot);
        return (
          <At key={ballot} x={8 + (i + 0.5) * span}>
            <rect
              x={1 - span / 2}
              y={top}
              width={span - 2}
              height={floor - top}
              rx={5}
              strokeWidth={isChosen ? 4 : 1.5}
              style={{
                fill: tint(isChosen ? "good" : hue, isOutbid ? 0.1 : 0.3),
                stroke: isChosen ? color("good") : EDGE,
              }}
            />
            {attempts.slice(i + 1).some((later) => later.owner === owner) ? (
              <Text y={top - 12} text={owner} hue={hue} size={16} />
            ) : (
              <Machine
                id={owner}
                y={top - 29}
                width={0.86 * span}
                height={56}
                hue={hue}
                isLeader={isChosen}
              >
                <ServerFace
                  state={isChosen ? "leader" : isOutbid ? "follower" : "candidate"}
                  scale={Math.min(1, span / 74)}
                />
              </Machine>
            )}
            <Text
              y={top + (isWide ? 16 : 20)}
              text={`ballot${isWide ? " " : "\n"}${ballot}`}
              size={isWide ? 16 : 13}
            />
            {Array.from({ length: quorum }, (_, k) => (
              <Explained
                key={k}
                as={
                  k < acceptors.length &&
                  "Accepted: this server accepted the booking in this ballot"
                }
              >
                <Chip
                  y={floor - 42 - 25 * k}
                  text={placeLabel(acceptors[k], isOutbid && k > 0)}
                  hue={acceptors[k] ? "cyan" : "gray"}
                  look={acceptors[k] ? "solid" : "open"}
                  width={(isWide ? 0.9 : 0.6) * span}
                  size={13}
                />
              </Explained>
            ))}
            {isChosen && <Mark kind="check" y={top + 40 + span / 3} size={0.7 * span} />}
            {(isOutbid || (isChosen && isWide)) && (
              <Text
                y={floor - 15}
                text={isChosen ? "chosen" : "outbid"}
                hue={isChosen ? "good" : "bad"}
                size={isWide ? 15 : 13}
              />
            )}
          </At>
        );
      })}
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: ({ facts }) =>
    facts.attempts
      .map(
        ({ ballot, owner, acceptors }) =>
          `${owner}’s ballot ${ballot} has ${acceptors.length} of ${facts.quorum} acceptances.`,
      )
      .join(" "),
  Picture,
} satisfies Drawing<Duel>;
