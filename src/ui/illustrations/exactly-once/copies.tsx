/** A puzzle: a plain retry breaks one of three kinds of request, and then the learner looks for a way to break another. */
import { useState } from "react";
import {
  At,
  Bubble,
  Chip,
  ExampleTag,
  Head,
  Panel,
  SCENERY,
  Scenery,
  Text,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Button } from "../kit/Button.tsx";
import { Cheer } from "../kit/Cheer.tsx";
import { balanceAfter, dueAfter, GIFT, REQUESTS, type Arrival } from "./parts/balances.ts";
import { Coins } from "./parts/Coins.tsx";

const WIDE = { font: 20, top: 92, button: 52, indent: 116, zoom: 1.25 };
const NARROW = { font: 13, top: 66, button: 44, indent: 44, zoom: 0.8 };

const MESSAGES = {
  first: { text: "Request", hue: "blue" },
  retry: { text: "Retry", hue: "orange" },
  gift: { text: `Bob +${GIFT}`, hue: "green" },
} as const;
/** This many messages can follow Bob's first request. */
const MOST = 4;

interface CardProps {
  readonly text: string;
  readonly coins: number;
  readonly due: number;
  readonly remark: string;
  /** Whether only retries have arrived, so that the balance shows if the request is idempotent. */
  readonly isTest: boolean;
  readonly width: number;
  readonly height: number;
}

/** Draws Bob's balance under one kind of request. The origin is the middle of the top edge. */
function Card({ text, coins, due, remark, isTest, width, height }: CardProps) {
  const { font, zoom } = width > 150 ? WIDE : NARROW;
  const hue = coins === due ? "good" : "bad";
  const [right, wrong] = isTest
    ? ["idempotent", "not idempotent"]
    : ["correct", `should be ${due}`];
  const floor = height - 3.5 * font;
  return (
    <>
      <Panel x={-width / 2} y={0} width={width} height={height} hue={hue} />
      <Text y={1.6 * font} text={text} size={1.1 * font} weight={800} />
      <At x={-0.29 * width} y={floor} scale={zoom}>
        <Coins count={coins} due={due} />
      </At>
      <At x={0.2 * width} y={floor - 28 * zoom}>
        <Head id="bob" size={56 * zoom} mood={coins === due ? "happy" : "sad"} />
        <Bubble y={-32 * zoom} text={remark} size={Math.min(font, 17)} />
      </At>
      <Text y={floor + 1.1 * font} text={`${coins} coins`} size={1.3 * font} weight={800} />
      <Text y={floor + 2.5 * font} text={coins === due ? right : wrong} hue={hue} size={font} />
    </>
  );
}

function Picture({ width, height }: PictureProps<null>) {
  const [arrivals, setArrivals] = useState<readonly Arrival[]>([]);
  const { font, top, button, indent } = width > 500 ? WIDE : NARROW;
  const due = dueAfter(arrivals);
  const balances = REQUESTS.map(({ repeat }) => balanceAfter(arrivals, repeat));
  const isSolved = balances.filter((coins) => coins !== due).length === 2;
  const isOpen = !isSolved && arrivals.length < MOST;
  const hasGift = arrivals.includes("gift");
  const [slot, column] = [(width - indent - 4) / (MOST + 1), (width - 8) / REQUESTS.length];
  const hasRetried = arrivals.length > 0;
  const tape = ["first", ...arrivals] as const;
  const buttons = [
    { label: "Bob retries", next: [...arrivals, "retry"], isShown: isOpen },
    {
      label: `Carol pays Bob ${GIFT}`,
      next: [...arrivals, "gift"],
      isShown: isOpen && hasRetried && !hasGift,
    },
    { label: "Start over", next: [], isShown: hasRetried },
  ] as const;
  const [content, upset] = hasGift
    ? ["Thanks,\nCarol!", "I was\nrobbed!"]
    : ["Paid\nonce.", "Hey, my\ncoins!"];
  return (
    <>
      <Scenery width={width} height={height} rx={12} fill={SCENERY.wall} />
      <Cheer when={isSolved} />
      <Text
        x={10}
        y={0.25 * top}
        anchor="start"
        text={
          hasRetried
            ? "Goal 2: Now break “set to 90” too."
            : "Goal 1: See which one a retry breaks."
        }
        size={font}
      />
      <ExampleTag x={width - 8} y={0.25 * top} anchor="end" size={13} />
      <Text
        x={10}
        y={0.68 * top}
        anchor="start"
        text={width > 500 ? "Bank gets:" : "Bank\ngets:"}
        size={font}
        weight={500}
      />
      {tape.map((kind, i) => (
        <Chip
          key={i}
          x={indent + slot * (i + 0.5)}
          y={0.68 * top}
          {...MESSAGES[kind]}
          size={font}
          width={slot - 6}
        />
      ))}
      <g aria-live="polite">
        {REQUESTS.map(({ text }, i) => (
          <At key={text} x={4 + column * (i + 0.5)} y={top}>
            <Card
              text={text}
              coins={balances[i]!}
              due={due}
              remark={balances[i] === due ? content : upset}
              isTest={hasRetried && !hasGift}
              width={column - 6}
              height={height - top - button - 20}
            />
          </At>
        ))}
      </g>
      {!isOpen && (
        <Text
          x={4 + column}
          y={height - button / 2 - 9}
          text={isSolved ? "You broke two!" : "Only one broke. Try another order."}
          size={font}
        />
      )}
      {buttons.map(
        ({ label, next, isShown }, i) =>
          isShown && (
            <At key={label} x={4 + column * (i + 0.5)} y={height - button / 2 - 9}>
              <Button
                label={label}
                width={column - 6}
                height={button}
                onPress={() => setArrivals(next)}
              >
                <Text text={label} size={font + 1} max={column - 24} />
              </Button>
            </At>
          ),
      )}
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: () =>
    `Three kinds of request take Bob from 100 coins to 90: “subtract 10,” “set to 90,” and “subtract 10” with an ID. Buttons make Bob retry, or make Carol pay him ${GIFT}.`,
  Picture,
} satisfies Drawing<null>;
