/** The learner stops the fold at any event, to see the balance at that moment. */
import { useState } from "react";
import type { Entry } from "../../../protocols/event-sourcing/branch.ts";
import { Cheer } from "../kit/Cheer.tsx";
import {
  At,
  Bubble,
  color,
  Emblem,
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

function Picture({ facts, width, height }: PictureProps<readonly Entry[]>) {
  const [chosen, setChosen] = useState(Infinity);
  const last = Math.min(chosen, facts.length);
  const balance = facts.slice(0, last).reduce((sum, { amount }) => sum + amount, 0);
  const [zoom, size] = width > 500 ? [1.45, 22] : [1, 13];
  const pitch = (width - 10) / 9;
  const xOf = (version: number): number => 5 + pitch * (version - 0.5);
  const floor = 0.62 * height;
  const dial = createDial(
    "The last event to add",
    facts.map(({ version }) => version),
    [last, setChosen],
    (version) => `v${version}`,
  );
  return (
    <>
      <Scenery width={width} height={height} rx={12} fill={SCENERY.sky} />
      <Scenery y={floor} width={width} height={height - floor} rx={12} fill={SCENERY.wood} />
      <At x={0.26 * width} y={floor} scale={zoom}>
        <Person id="c1" y={-56} size={120} mood={balance === 0 ? "happy" : "worried"} />
        <Bubble
          y={-122}
          text={
            balance === 0 ? "★ Aha! So that’s\nwhen I was broke." : "Why was my\ncard declined?"
          }
          hue={balance === 0 ? "good" : undefined}
          size={15}
        />
      </At>
      <At x={0.72 * width} y={floor} scale={zoom}>
        <Text y={-168} text={`After v${last}: ${balance}`} size={22} weight={800} />
        {balance === 0 && <Emblem name="magnifying-glass-tilted-left" y={-60} size={90} />}
        {Array.from({ length: Math.min(12, balance / 10) }, (_, i) => (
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
      <Cheer when={last < facts.length && balance === 0} />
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
