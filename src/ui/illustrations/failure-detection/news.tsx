/** The learner steps through SWIM's rounds, as the news of Bo's fall spreads through the club. */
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
import { randomFrom, roundsOf } from "./parts/rumor.ts";
import { Climber, Helicopter, Peak } from "./parts/Scenery.tsx";

/** With this seed, Amy is the first to ping Bo. */
const SEED = 513_599;

function Picture({ facts: { climbers, fallen }, width, height }: PictureProps<News>) {
  const [round, setRound] = useState(0);
  const [size, font, footer] = width > 500 ? [54, 16, 58] : [32, 13, 48];
  const [bo, ground] = [climbers.indexOf(fallen), height - footer];
  const rounds = roundsOf(climbers.length, bo, randomFrom(SEED));
  const { pings, informed } = rounds[round]!;
  const isLast = round === rounds.length - 1;
  const action = isLast ? "Start over" : "Next round";
  const detail =
    round === 1
      ? `${climbers[informed[0]!]} pinged ${fallen} and got no ack.`
      : "Each climber picked just one peer.";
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
      {pings.map(({ from, to, isNews }) => (
        <Arrow
          key={from}
          from={placeOf(from)}
          to={placeOf(to)}
          gap={0.5 * size + 10}
          progress={to === bo ? 0.85 : 1}
          isLost={to === bo}
          hue={isNews ? "orange" : "purple"}
          width={isNews || to === bo ? 5 : 1.5}
        />
      ))}
      {climbers.map((id, i) => {
        const [x, y] = placeOf(i);
        const knows = informed.includes(i);
        return (
          <At key={id} x={x} y={y - 8}>
            <At rotate={i === bo ? -78 : 0}>
              <Climber id={id} size={size} mood={i === bo ? "sad" : knows ? "worried" : "happy"} />
            </At>
            <Chip
              y={size / 2 + 8}
              text={knows && width > 500 ? `${id} knows` : id}
              hue={i === bo ? "bad" : knows ? "orange" : "gray"}
              look={knows ? "solid" : "soft"}
              size={13}
            />
            {i === bo && informed.length > 0 && (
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
            ? `${fallen} just fell,\nand no one knows.`
            : `Round ${round}: ${informed.length} of ${pings.length} informed.\n${detail}`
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

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: ({ facts: { fallen } }) =>
    `An example. Each round, every climber pings one random peer. Whoever pings ${fallen} gets no ack, and later pings and acks spread the news.`,
  Picture,
} satisfies Drawing<News>;
