/** A what-if: the learner reorders a trip's steps and sees the worst that could happen. */
import { useRef, useState } from "react";
import { Cheer } from "../kit/Cheer.tsx";
import { Grab, type Drag } from "../kit/Grab.tsx";
import {
  Arrow,
  At,
  Bubble,
  Chip,
  color,
  Emblem,
  ExampleTag,
  Panel,
  Person,
  Text,
  type Drawing,
  type Hue,
  type PictureProps,
} from "../kit/index.ts";
import { Thumb } from "../kit/Thumb.tsx";
import { createDial } from "../kit/use-dial.ts";
import { Land } from "./parts/Scenery.tsx";

/** The steps, in a safe order. A step that can't be undone has a `regret`. */
const STEPS = [
  { name: "Hotel", emblem: "hotel", canRefuse: true, regret: null },
  { name: "Visa", emblem: "identification-card", canRefuse: true, regret: null },
  { name: "Cruise", emblem: "sailboat", canRefuse: true, regret: "I’m out $900 for the cruise!" },
  { name: "Email", emblem: "e-mail", canRefuse: false, regret: "The email said I was going!" },
];
type Step = (typeof STEPS)[number];
const SHUFFLED = [3, 0, 2, 1].map((i) => STEPS[i]!);

/** Returns the last step that can be refused, and an earlier step that can't be undone, if there is one. */
function worstCase(order: readonly Step[]) {
  const last = order.findLastIndex(({ canRefuse }) => canRefuse);
  const stuck = order.slice(0, last).findLast(({ regret }) => regret);
  return stuck && { refused: order[last]!, stuck };
}

function Card({
  step: { name, emblem, canRefuse, regret },
  hue,
}: {
  readonly step: Step;
  readonly hue: Hue | undefined;
}) {
  return (
    <>
      <Panel x={-44} y={-60} width={88} height={124} hue={hue} />
      <Emblem name={emblem} y={-30} size={50} />
      <Text y={8} text={name} size={16} weight={800} />
      <Text y={30} text={canRefuse ? "may refuse" : "can’t refuse"} size={13} weight={500} />
      <Text
        y={48}
        text={regret ? "no undo" : "refundable"}
        size={13}
        hue={regret ? "purple" : "blue"}
      />
    </>
  );
}

function Recovery({ width, height }: PictureProps<boolean>) {
  const [y, size] = [0.32 * height, width > 500 ? 20 : 13];
  return (
    <>
      <Arrow from={[0.62 * width, y]} to={[0.04 * width, y]} hue="blue" width={7} />
      <Text
        x={0.33 * width}
        y={y - 2.3 * size}
        text={"Backward recovery:\ncompensate"}
        hue="blue"
        size={size}
      />
      <Arrow from={[0.76 * width, y]} to={[0.98 * width, y]} hue="good" width={7} />
      <Text x={0.87 * width} y={y - 2.3 * size} text={"Forward:\nretry"} hue="good" size={size} />
      <path
        d={`M${0.745 * width} ${0.16 * height} V${0.88 * height}`}
        strokeWidth={4}
        strokeDasharray="8 7"
        style={{ stroke: color("purple") }}
      />
      <Chip
        x={0.745 * width}
        y={0.92 * height}
        text="The pivot commits"
        hue="purple"
        look="solid"
        size={size}
      />
    </>
  );
}

function Picture(props: PictureProps<boolean>) {
  const { facts: isPuzzle, width, height } = props;
  const [chosen, setChosen] = useState(SHUFFLED);
  const order = isPuzzle ? chosen : STEPS;
  const worst = worstCase(order);
  const scale = width > 500 ? 1.55 : 1;
  const xOf = (place: number): number => width * (0.133 + 0.245 * place);
  const move = (step: Step, place: number): void =>
    setChosen((all) => all.filter((one) => one !== step).toSpliced(place, 0, step));
  /** The position of the dragged card when the drag began. */
  const origin = useRef<number | null>(null);
  const carry = (step: Step, { offset: [dx] }: Drag): void => {
    origin.current ??= order.indexOf(step);
    move(step, Math.max(0, origin.current + Math.round(dx / (xOf(1) - xOf(0)))));
  };
  const dialOf = (step: Step) =>
    createDial(
      `${step.name}’s place`,
      [0, 1, 2, 3],
      [order.indexOf(step), (place) => Promise.resolve(move(step, place))],
      (place) => `T${place + 1}`,
    );
  return (
    <>
      <Land width={width} height={height} ground={0.8 * height} />
      <ExampleTag x={width - 8} y={16} anchor="end" size={13} />
      {STEPS.map((step) => (
        <At key={step.name} x={xOf(order.indexOf(step))} y={0.61 * height} scale={scale}>
          <Card
            step={step}
            hue={step === worst?.stuck ? "warning" : isPuzzle && !worst ? "good" : undefined}
          />
          {!isPuzzle && !step.canRefuse && (
            <Chip y={-60} text="down" hue="bad" look="solid" size={13} />
          )}
          {!worst && step === order.findLast(({ canRefuse }) => canRefuse) && (
            <Chip y={-60} text="pivot" hue="purple" look="solid" size={13} />
          )}
          {step === worst?.refused && (
            <Chip y={-60} text="refused" hue="bad" look="solid" size={13} />
          )}
        </At>
      ))}
      {isPuzzle ? (
        <>
          <Cheer when={!worst} />
          <Person
            id="c1"
            x={0.13 * width}
            y={0.2 * height}
            size={0.28 * height}
            mood={worst ? "sad" : "happy"}
          />
          <Bubble
            x={0.25 * width}
            y={0.21 * height}
            side="right"
            hue={worst ? "bad" : "good"}
            size={14 * scale}
            text={
              worst
                ? `No ${worst.refused.name.toLowerCase()}, so no trip?\n${worst.stuck.regret}`
                : "★ Whoever says no,\nI lose nothing!"
            }
          />
          {STEPS.map((step) => (
            <Grab
              key={step.name}
              onMove={(drag) => carry(step, drag)}
              onEnd={() => void (origin.current = null)}
            >
              <rect
                x={xOf(order.indexOf(step)) - 44 * scale}
                y={0.61 * height - 60 * scale}
                width={88 * scale}
                height={124 * scale}
                fillOpacity={0}
              />
            </Grab>
          ))}
          {STEPS.map((step) => (
            <Thumb
              key={step.name}
              dial={dialOf(step)}
              at={(place) => [xOf(place), 0.61 * height + 64 * scale + 6]}
              isBare
            />
          ))}
          {["First", "Second", "Third", "Last"].map((text, i) => (
            <Text key={text} x={xOf(i)} y={0.94 * height} text={text} size={13 * scale} />
          ))}
        </>
      ) : (
        <Recovery {...props} />
      )}
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: ({ facts: isPuzzle }) =>
    isPuzzle
      ? "The hotel and the visa are refundable, and may be refused. The cruise may be refused, and can’t be undone. The email is never refused, and can’t be undone."
      : "The order is hotel, visa, cruise, and email. Until the cruise commits, a failure is compensated. After that, it’s retried.",
  Picture,
} satisfies Drawing<boolean>;
