/** SWIM's state machine for one member. Each state counts the lists that have the member in it. */
import type { Beliefs } from "../../../protocols/swim/close-ups.ts";
import { Arrow, At, Panel, Text, type Drawing, type PictureProps } from "../kit/index.ts";
import { HUES, STATUS_NAMES } from "./parts/hues.ts";

const STATES = ["alive", "suspect", "confirm"] as const;
const BOX = { width: 104, height: 72 };

function Picture({ facts, width, height }: PictureProps<Beliefs>) {
  const xOf = (i: number) => (width * (i + 0.5)) / 3;
  const [top, bottom] = [(height - BOX.height) / 2, (height + BOX.height) / 2];
  const countOf = (state: string) => facts.holders.filter(({ status }) => status === state).length;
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
          <Text y={13} text={STATUS_NAMES[state]} hue={HUES[state]} />
          {countOf(state) > 0 && (
            <Text y={45} text={`${countOf(state)} of ${facts.holders.length}`} size={24} />
          )}
        </At>
      ))}
      {moves.map((move) => (
        <Arrow key={move.label} {...move} bend={21} />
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
    facts.holders.map(({ id, status }) => `${id}: ${STATUS_NAMES[status]}.`).join(" "),
  Picture,
} satisfies Drawing<Beliefs>;
