/** The learner steps through rounds, as Bo's heartbeat spreads by gossip or the news of his fall spreads by SWIM. */
import { useState } from "react";
import type { News } from "../../../lessons/failure-detection/notebook.ts";
import { Button } from "../kit/Button.tsx";
import {
  Arrow,
  At,
  Chip,
  ExampleTag,
  SCENERY,
  Text,
  type Drawing,
  type PictureProps,
  type Point,
} from "../kit/index.ts";
import { FANOUT, gossipOf, randomFrom, roundsOf } from "./parts/rumor.ts";
import { Climber, Heart, Helicopter, Peak } from "./parts/Scenery.tsx";

/** With these seeds, Bo's heartbeat to Amy is lost, and Amy is the first to ping Bo after his fall. */
const SEEDS = { heartbeat: 93_647, fall: 513_599 };

function Club({ facts: { kind, climbers, subject }, width, height }: PictureProps<News>) {
  const [round, setRound] = useState(0);
  const [size, font, footer] = width > 500 ? [54, 16, 58] : [32, 13, 48];
  const [bo, ground] = [climbers.indexOf(subject), height - footer];
  const [hasFallen, others] = [kind === "fall", climbers.length - 1];
  const rounds = (hasFallen ? roundsOf : gossipOf)(climbers.length, bo, randomFrom(SEEDS[kind]));
  const { hops, informed } = rounds[round]!;
  const hue = hasFallen ? "orange" : "purple";
  const isLast = round === rounds.length - 1;
  const action = isLast ? "Start over" : "Next round";
  const opening = hasFallen
    ? `${subject} just fell,\nand no one knows.`
    : `${subject} has a new heartbeat,\nand no one has heard it.`;
  const detail = !hasFallen
    ? `The club sent ${FANOUT * climbers.length} messages, not ${others * climbers.length}.`
    : round === 1
      ? `${climbers[informed[0]!]} pinged ${subject} and got no ack.`
      : "Each climber pinged just one peer.";
  const placeOf = (i: number): Point => {
    const angle = (2 * Math.PI * i) / climbers.length;
    return [
      width / 2 + (width / 2 - size - 12) * Math.cos(angle),
      ground / 2 + (ground / 2 - size / 2 - 20) * Math.sin(angle),
    ];
  };
  return (
    <>
      <Peak width={width} height={ground} isPale />
      <ExampleTag x={4} y={14} anchor="start" size={13} />
      {hops.map(({ from, to, isNews, isLost, isAck }, i) => {
        const matters = isNews || (isLost && (hasFallen || !informed.includes(to)));
        return (
          <g key={`${round} ${i}`} opacity={matters ? 1 : 0.25}>
            <Arrow
              from={placeOf(from)}
              to={placeOf(to)}
              gap={0.5 * size + 14}
              isLost={isLost}
              isDashed={isAck}
              hue={isNews ? hue : "gray"}
              width={matters ? 4 : 1.5}
            />
          </g>
        );
      })}
      {climbers.map((id, i) => {
        const [x, y] = placeOf(i);
        const knows = informed.includes(i);
        const isDown = hasFallen && i === bo;
        return (
          <At key={id} x={x} y={y - 8}>
            <At rotate={isDown ? -78 : 0}>
              <Climber
                id={id}
                size={size}
                mood={
                  isDown
                    ? "sad"
                    : hasFallen
                      ? knows
                        ? "worried"
                        : "happy"
                      : knows || i === bo
                        ? "happy"
                        : "neutral"
                }
              />
            </At>
            <Chip
              y={size / 2 + 8}
              text={knows && width > 500 ? `${id} ${hasFallen ? "suspects" : "heard"}` : id}
              hue={isDown ? "bad" : knows ? hue : "gray"}
              look={knows ? "solid" : "soft"}
              size={13}
            />
            {!hasFallen && (knows || i === bo) && (
              <At x={(x < width / 2 ? -0.5 : 0.5) * size} y={-0.3 * size}>
                <Heart size={0.45 * size} />
              </At>
            )}
            {isDown && informed.length > 0 && (
              <At x={-0.45 * size} y={-size}>
                <Helicopter size={1.1 * size} />
              </At>
            )}
          </At>
        );
      })}
      <rect y={ground} width={width} height={footer} style={{ fill: SCENERY.paper }} />
      <Text
        x={12}
        y={ground + footer / 2}
        anchor="start"
        text={
          round === 0
            ? opening
            : `Round ${round}: ${informed.length} of ${others} ${hasFallen ? `suspect ${subject}` : "informed"}.\n${detail}`
        }
        size={font}
      />
      <At x={width - 4 * font - 8} y={ground + footer / 2}>
        <Button
          label={action}
          width={8 * font}
          height={footer - 12}
          onPress={() => setRound(isLast ? 0 : round + 1)}
        >
          <Text text={action} size={1.1 * font} />
        </Button>
      </At>
    </>
  );
}

function Picture(props: PictureProps<News>) {
  return <Club key={props.facts.kind} {...props} />;
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: ({ facts: { kind, subject } }) =>
    kind === "heartbeat"
      ? `An example. Each round, every climber tells ${FANOUT} random peers, so ${subject}’s heartbeat reaches everyone even though some messages are lost.`
      : `An example. Each round, every climber pings one random peer. Whoever pings ${subject} gets no ack, and later pings and acks spread the news.`,
  Picture,
} satisfies Drawing<News>;
