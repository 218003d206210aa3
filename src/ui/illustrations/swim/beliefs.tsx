/** SWIM's state machine for one member. Each of the others stands in the state that's on its own list. */
import type { Beliefs } from "../../../protocols/swim/close-ups.ts";
import { Arrow, At, Head, Panel, Text, type Drawing, type PictureProps } from "../kit/index.ts";
import { HUES } from "./parts/hues.ts";

const STATES = ["alive", "suspect", "confirm"] as const;
const NAMES = { alive: "alive", suspect: "suspected", confirm: "failed" };
const BOX = { width: 104, height: 72 };

function Picture({ facts, width, height }: PictureProps<Beliefs>) {
  const xOf = (i: number) => (width * (i + 0.5)) / 3;
  const [top, bottom] = [(height - BOX.height) / 2, (height + BOX.height) / 2];
  const moves = [
    { from: [xOf(0), top], to: [xOf(1) - 12, top], label: "no ack", hue: "warning" },
    { from: [xOf(1) + 12, top], to: [xOf(2), top], label: "timeout", hue: "bad" },
    { from: [xOf(1) + 12, bottom], to: [xOf(0) - 12, bottom], label: "objects", hue: "good" },
  ] as const;
  return (
    <g>
      {STATES.map((state, i) => (
        <At key={state} x={xOf(i)} y={top}>
          <Panel x={-BOX.width / 2} y={0} {...BOX} hue={HUES[state]} />
          <Text y={13} text={NAMES[state]} hue={HUES[state]} />
        </At>
      ))}
      {moves.map((move) => (
        <Arrow key={move.label} {...move} bend={21} />
      ))}
      {facts.holders.map(({ id, status }, i) => (
        <Head
          key={id}
          id={id}
          x={xOf(STATES.indexOf(status)) + 23 * ((i % 4) - 1.5)}
          y={top + 35 + 22 * Math.floor(i / 4)}
          size={20}
          mood={status === "alive" ? "happy" : "neutral"}
        />
      ))}
    </g>
  );
}

export default {
  sizes: [
    [360, 170],
    [360, 140],
  ],
  describe: ({ facts }) =>
    facts.holders.map(({ id, status }) => `${id}: ${NAMES[status]}.`).join(" "),
  Picture,
} satisfies Drawing<Beliefs>;
