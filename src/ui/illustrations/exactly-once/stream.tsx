/** A puzzle: the learner steps a stream processor through three payments, and chooses when it crashes. */
import { useState } from "react";
import {
  At,
  Bubble,
  Chip,
  color,
  EDGE,
  Emblem,
  Envelope,
  ExampleTag,
  Explained,
  Panel,
  Person,
  SCENERY,
  Scenery,
  Text,
  tint,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Button } from "../kit/Button.tsx";
import { Cheer } from "../kit/Cheer.tsx";
import { crash, isFinished, NEW_ADDER, PAYMENTS, step, TARGET, TRUE_TOTAL } from "./parts/adder.ts";
import type { Adder } from "./parts/adder.ts";

const WIDE = { font: 20, cell: 112, figure: 96, button: 54 };
const NARROW = { font: 13, cell: 66, figure: 62, button: 44 };

/** Draws the list of payments, with a flag after the ones that are done. */
function List({ adder, cell, font }: { adder: Adder; cell: number; font: number }) {
  return (
    <>
      {PAYMENTS.map((amount, i) => {
        const count = adder.counts[i]!;
        return (
          <At key={amount} x={cell * (i + 0.5)}>
            <circle
              r={0.34 * cell}
              strokeWidth={2}
              style={{
                fill: count === 0 ? SCENERY.sun : tint(count > 1 ? "bad" : "good"),
                stroke: EDGE,
              }}
            />
            <Text text={String(amount)} size={0.3 * cell} weight={800} />
            {count > 0 && (
              <Chip
                y={0.34 * cell + font + 2}
                text={`${count}×`}
                hue={count > 1 ? "bad" : "good"}
                look={count > 1 ? "solid" : "soft"}
                size={font}
              />
            )}
          </At>
        );
      })}
      <At x={cell * adder.offset}>
        <path
          d={`M0 ${0.34 * cell} V${-0.34 * cell - 8}`}
          strokeWidth={4}
          style={{ stroke: color("indigo") }}
        />
        <Explained as="Offset: the saved place in the list, just before the next payment">
          <Chip y={-0.34 * cell - font - 2} text="offset" hue="indigo" look="solid" size={font} />
        </Explained>
      </At>
    </>
  );
}

/** A pile shows at most this many emails. */
const PILE = 3;

/** Draws the emails about each payment as a pile, with the repeats on top. It's centered on x = 0 and stands on y = 0. */
function Inbox({ emails, font }: { readonly emails: readonly number[]; readonly font: number }) {
  return (
    <>
      <Panel x={-3.9 * font} y={-5.1 * font} width={7.8 * font} height={5.1 * font} hue="gray" />
      <Panel x={-3.9 * font} y={-1.5 * font} width={7.8 * font} height={1.5 * font} hue="blue" />
      <Text y={-0.75 * font} text="Carol’s inbox" size={font} />
      {emails[0] === 0 && <Text y={-3.3 * font} text="empty" hue="gray" size={font} />}
      {emails.flatMap((count, i) =>
        Array.from({ length: Math.min(count, PILE) }, (_, n) => (
          <Envelope
            key={`${i} ${n}`}
            x={2.4 * font * (i - 1)}
            y={-font * (2.5 + 1.55 * n)}
            size={2.1 * font}
            hue={n > 0 ? "bad" : "blue"}
          />
        )),
      )}
    </>
  );
}

const isSpammed = ({ emails }: Adder): boolean => emails.some((count) => count > 1);

function robotSays(adder: Adder, isAtomic: boolean): string {
  const amount = PAYMENTS[adder.offset];
  const isCaught = isAtomic && isSpammed(adder);
  if (isFinished(adder))
    return isCaught ? "Right total, but email\nisn’t in my transaction." : "All done!";
  if (adder.hasJustCrashed) return `Where was I? The\noffset says ${amount} is next.`;
  if (isCaught) return "You got me! Email isn’t\nin my transaction.";
  if (!adder.isHalfway) return `The ${amount} is next.`;
  return isAtomic
    ? `I emailed Carol, but\nthe ${amount} isn’t saved yet.`
    : `I saved the total,\nbut not the offset.`;
}

function carolSays(adder: Adder, isAtomic: boolean): string {
  if (isAtomic && isSpammed(adder)) return "I already got\nthat email!";
  if (!isFinished(adder)) return `I earned ${TRUE_TOTAL}.`;
  if (adder.total === TRUE_TOTAL)
    return isAtomic ? "Exactly right!" : "Exactly right.\nCrash it harder!";
  return adder.total === TARGET
    ? `I owe tax\non ${TARGET}?!`
    : `Wrong, but\nnot ${TARGET}. Try again!`;
}

function nextStepOf({ offset, isHalfway }: Adder, isAtomic: boolean): string {
  if (!isHalfway) return `Add the ${PAYMENTS[offset]}`;
  return isAtomic ? "Save both" : "Save offset";
}

function Game({ facts: isAtomic, width, height }: PictureProps<boolean>) {
  const [adder, setAdder] = useState(NEW_ADDER);
  const { font, cell, figure, button } = width > 500 ? WIDE : NARROW;
  const isDone = isFinished(adder);
  const isWrong = adder.counts.some((count) => count > 1);
  const [floor, middle] = [0.42 * height, 0.63 * height];
  const size = { width: 0.3 * width, height: button };
  return (
    <>
      <Scenery width={width} height={height} rx={12} fill={SCENERY.wall} />
      {isAtomic && (
        <At x={0.575 * width} y={floor - 4}>
          <Inbox emails={adder.emails} font={font} />
        </At>
      )}
      <Cheer when={isAtomic ? isSpammed(adder) : isDone && adder.total === TARGET} />
      <At x={0.24 * width} y={floor - figure / 2 - 4}>
        <Emblem name="robot" size={figure} />
        {adder.hasJustCrashed && <Emblem name="collision" x={-0.8 * figure} size={0.8 * figure} />}
        <Bubble y={-figure / 2 - 4} text={robotSays(adder, isAtomic)} size={font} />
      </At>
      <At x={0.83 * width} y={floor - figure / 2 - 4}>
        <Person
          id="carol"
          size={figure}
          mood={isWrong || (isAtomic && isSpammed(adder)) ? "sad" : "happy"}
        />
        <Bubble y={-figure / 2 - 4} text={carolSays(adder, isAtomic)} size={font} />
      </At>
      <Panel x={8} y={floor} width={width - 16} height={0.4 * height} />
      <ExampleTag x={width - 16} y={0.82 * height - 16} anchor="end" size={13} />
      <At x={0.1 * width} y={middle - 4}>
        <List adder={adder} cell={cell} font={font} />
      </At>
      <g aria-live="polite">
        <Text x={0.82 * width} y={middle - 2.4 * font} text="Total on disk" size={font} />
        <Text
          x={0.82 * width}
          y={middle + 0.5 * font}
          text={String(adder.total)}
          hue={isWrong ? "bad" : "good"}
          size={3.2 * font}
          weight={800}
        />
      </g>
      <At y={0.91 * height}>
        {!isDone && (
          <>
            <At x={0.18 * width}>
              <Button
                label={nextStepOf(adder, isAtomic)}
                {...size}
                onPress={() => setAdder(step(adder, isAtomic))}
              >
                <Text text={nextStepOf(adder, isAtomic)} size={font + 2} />
              </Button>
            </At>
            <At x={0.5 * width}>
              <Button label="Crash it" {...size} onPress={() => setAdder(crash(adder))}>
                <Text text="Crash it" size={font + 2} />
              </Button>
            </At>
          </>
        )}
        <At x={0.82 * width}>
          <Button label="Start over" {...size} onPress={() => setAdder(NEW_ADDER)}>
            <Text text="Start over" size={font + 2} />
          </Button>
        </At>
      </At>
    </>
  );
}

/** Gives each design a game of its own. */
const Picture = (props: PictureProps<boolean>) => <Game key={String(props.facts)} {...props} />;

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: ({ facts }) =>
    `A program adds up payments of ${PAYMENTS.join(", ")}. It saves its total and its offset ${facts ? "together, and emails Carol about each payment" : "separately"}. Buttons run its next step or crash it.`,
  Picture,
} satisfies Drawing<boolean>;
