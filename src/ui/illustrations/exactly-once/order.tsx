/** A puzzle: the learner reorders a payment's writes and moves the crash, to cause each kind of disaster in turn. */
import { useState } from "react";
import {
  At,
  Bubble,
  Chip,
  color,
  Emblem,
  ExampleTag,
  Panel,
  Person,
  SCENERY,
  Scenery,
  Text,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Pressable } from "../kit/Button.tsx";
import { Cheer } from "../kit/Cheer.tsx";
import { Grab } from "../kit/Grab.tsx";
import { Thumb } from "../kit/Thumb.tsx";
import { createDial } from "../kit/use-dial.ts";
import { Coins } from "./parts/Coins.tsx";
import { aftermathOf, DISASTERS, moved, OPENING } from "./parts/writes.ts";
import type { Aftermath, Disaster, Write } from "./parts/writes.ts";

const WIDE = { font: 20, card: 84, person: 104, goals: 64 };
const NARROW = { font: 13, card: 58, person: 62, goals: 50 };

const WRITES = { debit: "Bob −10", credit: "Carol +10", id: "ID #1" };
const PLACES = ["first", "after 1 write", "after 2 writes", "last"];
const START = { order: ["debit", "credit", "id"] as readonly Write[], saved: 2 };

/** Each outcome has a name, and a remark by Bob and by Carol. */
const OUTCOMES = {
  twice: ["Bob pays\ntwice", "Hey, my coins!", "Ooh, a tip!"],
  skipped: ["No coins\nmove", "It says “Done.”", "I got zero!"],
  vanished: ["Coins\nvanish", "Where’d it go?", "Not to me!"],
  minted: ["Free\nmoney", "Tell no one.", "Jackpot!"],
  fine: ["", "Paid once.", "Thanks!"],
} as const;

/** Draws what the retry finds, and how Bob and Carol end up. They stand on y = 0. */
function Retry({ after, width }: { readonly after: Aftermath; readonly width: number }) {
  const { font, person } = width > 500 ? WIDE : NARROW;
  const { disaster, isRecognized } = after;
  const [, ...remarks] = OUTCOMES[disaster ?? "fine"];
  const isHurt = {
    bob: disaster === "twice" || disaster === "vanished",
    carol: disaster === "skipped" || disaster === "vanished",
  };
  return (
    <g aria-live="polite">
      {(["bob", "carol"] as const).map((id, i) => (
        <At key={id} x={width * (0.16 + 0.68 * i)}>
          <Person id={id} y={-person / 2} size={person} mood={isHurt[id] ? "sad" : "happy"} />
          {width > 500 && (
            <At x={i === 0 ? 80 : -80} scale={0.75}>
              <Coins count={after[id]} />
            </At>
          )}
          <Bubble y={-person - 4} text={remarks[i]!} size={font} />
          <Text y={font} text={`${OPENING} → ${after[id]}`} size={font + 3} weight={800} />
        </At>
      ))}
      <At x={width / 2} y={-0.55 * person}>
        <Text y={-2.8 * font - 8} text="Bob retries #1." size={font} hue="gray" />
        <Emblem name="bank" y={0.38 * person} size={0.6 * person} />
        <Bubble
          y={0.06 * person}
          text={isRecognized ? "#1? Seen it!" : "#1? That’s new."}
          hue="indigo"
          size={font}
        />
      </At>
    </g>
  );
}

/** Lists the disasters, from the top left corner. The first `found` are done, and the one after them is the goal. */
function Goals(props: {
  readonly found: number;
  readonly current: Disaster | null;
  readonly width: number;
}) {
  const { font, goals } = props.width > 500 ? WIDE : NARROW;
  const pitch = (props.width - 8) / DISASTERS.length;
  return DISASTERS.map((disaster, i) => {
    const [isFound, isNext] = [i < props.found, i === props.found];
    const hue = isNext
      ? "blue"
      : !isFound
        ? "gray"
        : disaster === props.current
          ? "bad"
          : undefined;
    return (
      <At key={disaster} x={8 + pitch * i}>
        <Panel
          x={0}
          y={0}
          width={pitch - 8}
          height={goals - 6}
          hue={hue}
          isDashed={i > props.found}
        />
        {isNext && <Chip x={pitch / 2 - 4} y={-6} text="Goal" hue="blue" look="solid" size={13} />}
        <Text x={pitch / 2 - 4} y={goals / 2 - 2} text={OUTCOMES[disaster][0]} size={font} />
        {isFound && <Chip x={pitch / 2 - 4} y={-6} text="Found" look="solid" size={13} />}
      </At>
    );
  });
}

function Picture({ width, height }: PictureProps<null>) {
  const [{ order, saved }, setPlan] = useState(START);
  // The starting order already causes the first disaster.
  const [found, setFound] = useState(1);
  const [held, setHeld] = useState<{ write: Write; dx: number } | null>(null);
  const { font, card, goals } = width > 500 ? WIDE : NARROW;
  const [left, top] = [1.5 * font + 4, 2.4 * font];
  const pitch = (width - 2 * left) / order.length;
  const [rail, ground] = [top + card + 20, height - goals - 2 * font - 16];
  const after = aftermathOf(order, saved);
  const change = (plan: typeof START): void => {
    const { disaster } = aftermathOf(plan.order, plan.saved);
    setPlan(plan);
    if (disaster === DISASTERS[found]) setFound(found + 1);
  };
  const move = (write: Write, place: number): void =>
    change({ order: moved(order, write, place), saved });
  const dial = createDial(
    "Crash",
    [...PLACES.keys()],
    [saved, (count) => change({ order, saved: count })],
    (count) => PLACES[count]!,
  );
  return (
    <>
      <Scenery width={width} height={height} rx={12} fill={SCENERY.wall} />
      <Scenery y={ground} width={width} height={height - ground} rx={12} fill={SCENERY.wood} />
      <Cheer when={found === DISASTERS.length} />
      <Text x={left} y={top / 2} anchor="start" text="The bank’s writes, in order →" size={font} />
      <ExampleTag x={width - 8} y={top / 2 - 2} anchor="end" size={13} />
      <At x={left + pitch * saved} y={top}>
        <path d={`M0 0 V${rail - top}`} strokeWidth={4} style={{ stroke: color("bad") }} />
        <Emblem name="collision" y={card / 2} size={0.6 * card} />
      </At>
      {START.order.map((write) => {
        const place = order.indexOf(write);
        const [isSaved, long] = [place < saved, 0.72 * pitch];
        return (
          <Grab
            key={write}
            onMove={({ offset }) => setHeld({ write, dx: offset[0] })}
            onEnd={(drag) => {
              setHeld(null);
              if (drag) move(write, Math.max(0, Math.floor((drag.at[0] - left) / pitch)));
            }}
          >
            <At x={left + pitch * (place + 0.5) + (held?.write === write ? held.dx : 0)} y={top}>
              <Pressable
                label={`Move ${WRITES[write]}`}
                onPress={() => move(write, place === 0 ? order.length - 1 : 0)}
              >
                <Panel
                  x={-long / 2}
                  y={0}
                  width={long}
                  height={card}
                  hue="blue"
                  isDashed={!isSaved}
                />
                <path
                  d={`M-12 ${0.11 * card} h24 m0 4 h-24`}
                  strokeWidth={1.8}
                  style={{ stroke: color("blue") }}
                />
                <Text y={0.44 * card} text={WRITES[write]} size={1.2 * font} weight={800} />
                <Text
                  y={0.78 * card}
                  text={isSaved ? "on disk" : "lost"}
                  hue={isSaved ? "good" : "bad"}
                  size={font}
                />
              </Pressable>
            </At>
          </Grab>
        );
      })}
      <Thumb dial={dial} at={(count) => [left + pitch * count, rail]} />
      <At y={ground}>
        <Retry after={after} width={width} />
      </At>
      <At y={height - goals}>
        <Goals found={found} current={after.disaster} width={width} />
      </At>
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: () =>
    "A payment is three writes, and a crash loses the ones after it. Buttons reorder the writes, and a slider moves the crash. Bob pays twice now. Make coins vanish, then move no coins, and then create free money.",
  Picture,
} satisfies Drawing<null>;
