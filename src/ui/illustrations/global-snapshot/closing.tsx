/** A game in which the learner decides, one snapshot at a time, whether all work has finished. */
import { useState } from "react";
import { At, Chip, Emblem, Person, Text, type Drawing, type PictureProps } from "../kit/index.ts";
import { Button } from "../kit/Button.tsx";
import { Cheer } from "../kit/Cheer.tsx";
import { AUDITS, endingOf, type Ending } from "./parts/closing-time.ts";
import { Pair } from "./parts/Pair.tsx";

const VERDICTS: Readonly<Record<Ending, string>> = {
  working: "Too soon! A bank is still working.",
  "in transit": "Too soon! That coin brings more work.",
  overtime: "Nothing can wake them. You owe overtime!",
  closed: "Idle banks and empty pipes. Closing time!",
};

interface Game {
  readonly index: number;
  readonly ending: Ending | null;
}

const START: Game = { index: 0, ending: null };

function Picture({ width, height }: PictureProps<null>) {
  const [{ index, ending }, setGame] = useState(START);
  const font = width > 500 ? 21 : 14;
  const audit = AUDITS[index]!;
  const isClosed = ending === "closed";
  const isSmudged = audit.isSmudged === true && ending === null;
  const question = isSmudged
    ? `${index + 1} p.m. The pipe records are smudged. Done?`
    : `The ${index + 1} p.m. snapshot. Is the work done?`;
  const decide = (goesHome: boolean): Game => {
    const result = endingOf(audit, goesHome);
    return { index: result === null ? index + 1 : index, ending: result };
  };
  const actions = ending
    ? [{ label: isClosed ? "Play again" : "Try again", next: START }]
    : [
        { label: "Stay open", next: decide(false) },
        { label: "Go home", next: decide(true) },
      ];
  const wordOf = (i: number) => {
    if (ending === "in transit" && audit.payer !== i) return "Anyone here?";
    return audit.isBusy[i] ? "Working!" : "Idle. Zzz…";
  };
  const moodOf = (i: number) => {
    if (ending) return isClosed ? "happy" : "sad";
    return audit.isBusy[i] ? "worried" : "asleep";
  };
  return (
    <>
      <Pair
        moment={{ ...audit, isSmudged, words: [wordOf(0), wordOf(1)] }}
        width={width}
        height={height}
      />
      <Emblem
        name={isClosed ? "party-popper" : "camera"}
        x={width / 2}
        y={0.21 * height}
        size={3.6 * font}
      />
      <g aria-live="polite">
        <Chip
          x={width / 2}
          y={0.71 * height}
          text={ending ? VERDICTS[ending] : question}
          hue={ending ? (isClosed ? "good" : "bad") : "purple"}
          look={ending ? "solid" : "soft"}
          size={font}
        />
      </g>
      {[2, 6].map((look, i) => (
        <Person
          key={look}
          look={look}
          shirt="blue"
          x={width * (0.085 + 0.83 * i)}
          y={height - 2.7 * font}
          size={4.8 * font}
          mood={moodOf(i)}
        />
      ))}
      {actions.map(({ label, next }, i) => (
        <At key={label} x={width * (0.5 + 0.31 * (i - (actions.length - 1) / 2))} y={0.88 * height}>
          <Button
            label={label}
            width={0.28 * width}
            height={0.14 * height}
            onPress={() => setGame(next)}
          >
            <Text text={label} size={1.15 * font} hue="blue" />
          </Button>
        </At>
      ))}
      <Cheer when={isClosed} />
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: () =>
    "In this example, two banks pass work back and forth. After each snapshot, you can stay open or send the tellers home.",
  Picture,
} satisfies Drawing<null>;
