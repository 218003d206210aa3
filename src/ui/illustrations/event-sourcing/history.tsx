/** The learner works out which event emptied the account, and checks by stopping the fold there. */
import { useState } from "react";
import type { Entry } from "../../../protocols/event-sourcing/branch.ts";
import { Button } from "../kit/Button.tsx";
import { Cheer } from "../kit/Cheer.tsx";
import {
  At,
  Bubble,
  color,
  Emblem,
  FAINT,
  Panel,
  Person,
  SCENERY,
  Scenery,
  Text,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Thumb } from "../kit/Thumb.tsx";
import { createDial } from "../kit/use-dial.ts";
import { signed } from "./parts/money.ts";

const balanceAfter = (events: readonly Entry[], version: number): number =>
  events.slice(0, version).reduce((sum, { amount }) => sum + amount, 0);

/** Returns what Alice says about a guess that the account was empty after this version. */
function replyTo(events: readonly Entry[], version: number): string {
  const balance = balanceAfter(events, version);
  if (balance === 0) return "★ Aha! So that’s\nwhen I was broke.";
  return events[version - 1]!.amount > 0
    ? "No, I’d just made\na deposit!"
    : `No, I still had ${balance}.\nAdd up from v1!`;
}

function Picture({ facts, width, height }: PictureProps<readonly Entry[]>) {
  const [{ chosen, isAdded }, setGuess] = useState({ chosen: Infinity, isAdded: true });
  const last = Math.min(chosen, facts.length);
  const balance = balanceAfter(facts, last);
  // The sum stays hidden until the learner commits to a guess.
  const isChecked = isAdded && chosen <= facts.length;
  const isWon = isChecked && balance === 0;
  const [zoom, size] = width > 500 ? [1.45, 22] : [1, 13];
  const pitch = (width - 10) / 9;
  const xOf = (version: number): number => 5 + pitch * (version - 0.5);
  const floor = 0.62 * height;
  const dial = createDial(
    "The last event to add",
    facts.map(({ version }) => version),
    [last, (version) => setGuess({ chosen: version, isAdded: false })],
    (version) => `v${version}`,
  );
  return (
    <>
      <Scenery width={width} height={height} rx={12} fill={SCENERY.wall} />
      <Scenery y={floor} width={width} height={height - floor} rx={12} fill={SCENERY.wood} />
      <At x={0.26 * width} y={floor} scale={zoom}>
        <Person id="c1" y={-56} size={120} mood={isWon ? "happy" : isChecked ? "sad" : "worried"} />
        <Bubble
          y={-122}
          text={isChecked ? replyTo(facts, last) : "When did I\nrun out of money?"}
          hue={isWon ? "good" : isChecked ? "bad" : undefined}
          size={15}
        />
      </At>
      <At x={0.72 * width} y={floor} scale={zoom}>
        <Text y={-168} text={`After v${last}: ${isAdded ? balance : "?"}`} size={22} weight={800} />
        {isWon && <Emblem name="magnifying-glass-tilted-left" y={-60} size={90} />}
        {!isAdded && (
          <>
            <rect
              x={-42}
              y={-144}
              width={84}
              height={144}
              rx={6}
              strokeWidth={2}
              strokeDasharray="6 6"
              style={{ fill: "none", stroke: FAINT }}
            />
            <At y={-72}>
              <Button
                label="Add them up"
                width={124}
                height={46}
                onPress={() => setGuess({ chosen: last, isAdded: true })}
              >
                <Text text="Add them up" size={16} />
              </Button>
            </At>
          </>
        )}
        {Array.from({ length: isAdded ? Math.min(12, balance / 10) : 0 }, (_, i) => (
          <rect
            key={i}
            x={2 * (i % 2) - 42}
            y={-12 * (i + 1)}
            width={84}
            height={12}
            rx={6}
            style={{ fill: SCENERY.sun, stroke: color("brown") }}
          />
        ))}
      </At>
      {facts.map(({ version, amount }) => (
        <At key={version} x={xOf(version)} y={0.76 * height} opacity={version <= last ? 1 : 0.3}>
          <Panel
            x={1 - pitch / 2}
            y={-30 * zoom}
            width={pitch - 2}
            height={60 * zoom}
            hue={amount > 0 ? "green" : "purple"}
          />
          <Text text={`v${version}\n${signed(amount)}`} size={size} />
        </At>
      ))}
      <Cheer when={isWon} />
      {facts.length > 1 && <Thumb dial={dial} at={(version) => [xOf(version), 0.93 * height]} />}
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: ({ facts }) =>
    `The events are ${facts.map(({ amount }) => signed(amount)).join(", ")}.`,
  Picture,
} satisfies Drawing<readonly Entry[]>;
