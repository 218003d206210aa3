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
import { Program } from "./parts/Program.tsx";

const WIDE = { font: 18, cell: 104, figure: 84, button: 50 };
const NARROW = { font: 13, cell: 62, figure: 56, button: 44 };

/** Draws the list of payments, on a belt, with a flag after the ones that are done. */
function List({ adder, cell, font }: { adder: Adder; cell: number; font: number }) {
  return (
    <>
      <rect
        x={-0.25 * cell}
        y={0.34 * cell}
        width={3.5 * cell}
        height={2 * font}
        rx={font}
        strokeWidth={2}
        style={{ fill: SCENERY.metal, stroke: EDGE }}
      />
      {[0, 1, 2, 3].map((i) => (
        <circle
          key={i}
          cx={cell * i}
          cy={0.34 * cell + font}
          r={0.6 * font}
          strokeWidth={2}
          style={{ fill: SCENERY.stone, stroke: EDGE }}
        />
      ))}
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
                y={0.34 * cell + font}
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
          d={`M0 ${0.34 * cell} V${-0.34 * cell}`}
          strokeWidth={4}
          style={{ stroke: color("indigo") }}
        />
        <Explained as="Offset: the saved place in the list, just before the next payment">
          <Chip y={-0.34 * cell - 0.5 * font} text="offset" hue="indigo" look="solid" size={font} />
        </Explained>
      </At>
    </>
  );
}

/** Draws the total as a row of 10-coin pieces from the origin. Coins that were counted again are red. */
function Tally({ adder, width }: { readonly adder: Adder; readonly width: number }) {
  const repeats = PAYMENTS.flatMap((amount, i) =>
    Array.from({ length: (amount / 10) * adder.counts[i]! }, (_, n) => n >= amount / 10),
  );
  const pitch = width / Math.max(TARGET / 10, repeats.length);
  return repeats.map((isRepeat, i) => (
    <circle
      key={i}
      cx={width / 2 + pitch * (i - (repeats.length - 1) / 2)}
      r={0.06 * width}
      strokeWidth={1.5}
      style={{ fill: isRepeat ? color("bad") : SCENERY.sun, stroke: EDGE }}
    />
  ));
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
  if (adder.isInterrupted) return `Where was I? The\noffset says ${amount} is next.`;
  if (adder.hasJustCrashed) return "Missed me! Nothing\nwas half done.";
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
  return adder.total === TARGET ? `I owe tax\non ${TARGET}?!` : `That’s not ${TARGET}.\nTry again!`;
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
  const [floor, middle] = [0.35 * height, 0.5 * height];
  const size = { width: 0.3 * width, height: button };
  return (
    <>
      <Scenery width={width} height={height} rx={12} fill={SCENERY.wall} />
      <Scenery y={floor} width={width} height={height - floor} rx={12} fill={SCENERY.wood} />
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
      <ExampleTag x={0.575 * width + 28} y={isAtomic ? 16 : floor - 18} anchor="end" size={13} />
      <At x={0.09 * width} y={middle}>
        <List adder={adder} cell={cell} font={font} />
      </At>
      <Panel x={0.68 * width} y={floor + 8} width={0.3 * width} height={0.31 * height - 8} />
      <g aria-live="polite">
        <Text x={0.83 * width} y={floor + 8 + 1.1 * font} text="Total on disk" size={font} />
        <Text
          x={0.83 * width}
          y={middle + 0.4 * font}
          text={String(adder.total)}
          hue={isWrong ? "bad" : "good"}
          size={2.8 * font}
          weight={800}
        />
      </g>
      <At x={0.7 * width} y={0.615 * height}>
        <Tally adder={adder} width={0.26 * width} />
      </At>
      <At x={0.03 * width} y={0.752 * height}>
        <Program adder={adder} isAtomic={isAtomic} width={0.94 * width} font={font} />
      </At>
      <At y={0.915 * height}>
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
