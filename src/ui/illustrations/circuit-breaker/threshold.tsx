/** One breaker on two days. The learner looks for a threshold that suits both. */
import {
  At,
  Bubble,
  ExampleTag,
  Mark,
  Panel,
  Person,
  SCENERY,
  Scenery,
  Text,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Cheer } from "../kit/Cheer.tsx";
import { Thumb } from "../kit/Thumb.tsx";
import { Switch } from "./parts/Floor.tsx";
import { useDial } from "../kit/use-dial.ts";

/** An x is a failed attempt. */
const DAYS = [
  {
    title: "Bad luck: should stay closed",
    attempts: "x.xx.x.x.x",
    shouldOpen: false,
    right: "Still selling!",
    wrong: "False alarm!",
  },
  {
    title: "Overload: should open",
    attempts: "xx.xxxx.xx",
    shouldOpen: true,
    right: "s1 can rest.",
    wrong: "Retry storm!",
  },
];

function Picture({ width, height }: PictureProps<null>) {
  const dial = useDial(
    "The threshold",
    Array.from({ length: 10 }, (_, i) => i + 1),
    5,
    (count) => `${count} of 10`,
  );
  const [pitch, size] = [0.06 * width, width > 500 ? 19 : 13];
  const opensOn = (attempts: string) => attempts.replaceAll(".", "").length >= dial.value;
  const tall = 0.38 * height;
  return (
    <>
      <Scenery width={width} height={height} rx={12} fill={SCENERY.sky} />
      {DAYS.map(({ title, attempts, shouldOpen, right, wrong }, row) => {
        const failures = attempts.split("").map((mark) => mark === "x");
        const isOpen = opensOn(attempts);
        const isRight = isOpen === shouldOpen;
        return (
          <At key={title} y={8 + row * (tall + 8)}>
            <Panel x={8} y={0} width={width - 16} height={tall} hue={isRight ? "good" : "bad"} />
            <Text x={22} y={0.16 * tall} anchor="start" text={title} size={1.15 * size} />
            {failures.map((isFailed, i) => (
              <Mark
                key={i}
                kind={isFailed ? "cross" : "check"}
                x={20 + pitch * (i + 0.5)}
                y={0.42 * tall}
                size={0.9 * pitch}
              />
            ))}
            <At x={32} y={0.85 * tall}>
              <Switch state={isOpen ? "open" : "closed"} length={3.5 * size} />
            </At>
            <Text
              x={32 + 4.6 * size}
              y={0.82 * tall}
              anchor="start"
              text={isOpen ? "Open" : "Closed"}
              size={size}
            />
            <Person
              look={3}
              x={0.8 * width}
              y={0.66 * tall}
              size={0.6 * tall}
              mood={isRight ? "happy" : "sad"}
            />
            <Bubble x={0.8 * width} y={0.32 * tall} text={isRight ? right : wrong} size={size} />
          </At>
        );
      })}
      <Text
        x={16}
        y={height - 46}
        anchor="start"
        text={`Opens at ${dial.value} of 10 failed`}
        size={size}
      />
      <Cheer when={DAYS.every((day) => opensOn(day.attempts) === day.shouldOpen)} />
      <ExampleTag x={width - 8} y={height - 46} anchor="end" size={13} />
      <Thumb dial={dial} at={(count) => [20 + pitch * (count - 0.5), height - 19]} />
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: () =>
    "In this example, six of ten attempts fail on a flaky network, and eight of ten in an overload.",
  Picture,
} satisfies Drawing<null>;
