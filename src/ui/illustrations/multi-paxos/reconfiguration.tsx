/** The learner drags a command that adds two servers to the slot where every command still gets a majority. */
import { useState } from "react";
import { Button } from "../kit/Button.tsx";
import { Cheer } from "../kit/Cheer.tsx";
import {
  At,
  color,
  EDGE,
  ExampleTag,
  Person,
  SCENERY,
  Scenery,
  SURFACE,
  Text,
  tint,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Thumb } from "../kit/Thumb.tsx";
import { createDial } from "../kit/use-dial.ts";
import { CHANGE, NEW, newsOf, OLD, RUNNING, stallIn, votesFor } from "./parts/hiring.ts";
import { Belt, Suitcase } from "./parts/Luggage.tsx";
import { ServerFace } from "./parts/ServerFace.tsx";

const WIDE = { text: 17, face: 64, bag: 52, belt: 140, server: 50, servers: 230, count: 354 };
const NARROW = { text: 13, face: 36, bag: 32, belt: 96, server: 27, servers: 164, count: 250 };

/** What happens just before each slot is proposed. */
const EVENTS = ["All is well", "B crashes", "C crashes,\nD, E arrive", "No change"];

interface ServerProps {
  readonly id: string;
  readonly size: number;
  readonly isRunning: boolean;
  readonly hasAccepted: boolean;
}

function Server({ id, size, isRunning, hasAccepted }: ServerProps) {
  const height = Math.max(34, size);
  const state = isRunning ? (id === "A" ? "leader" : "follower") : "down";
  return (
    <At opacity={isRunning ? 1 : 0.55}>
      <rect
        x={-size / 2}
        y={-height / 2}
        width={size}
        height={height}
        rx={size / 7}
        strokeWidth={hasAccepted ? 3 : 1.5}
        style={{
          fill: hasAccepted ? tint("good", 0.3) : SURFACE,
          stroke: hasAccepted ? color("good") : EDGE,
        }}
      />
      <Text y={-0.23 * height} text={id} size={Math.max(13, size / 3)} />
      <ServerFace state={state} y={0.22 * height} scale={size / 66} />
    </At>
  );
}

function Picture({ width, height }: PictureProps<null>) {
  const [slot, setSlot] = useState(RUNNING.length - 1);
  const [hasRun, setRun] = useState(false);
  const isWide = width > 500;
  const { text, face, bag, belt, server, servers, count } = isWide ? WIDE : NARROW;
  const votes = votesFor(slot);
  const stall = stallIn(votes);
  const chosen = hasRun ? (stall < 0 ? votes.length : stall) : 0;
  const span = (width - 8) / votes.length;
  const xOf = (i: number) => 4 + (i + 0.5) * span;
  const footer = (count + text + height) / 2 + 2;
  function move(to: number): void {
    setSlot(to);
    setRun(false);
  }
  return (
    <>
      <Scenery width={width} height={height} rx={12} fill={SCENERY.wall} />
      <Scenery width={width} height={belt + 4} rx={12} fill={SCENERY.sky} />
      <At x={4} y={belt}>
        <Belt width={width - 8} applied={chosen * span} />
      </At>
      {votes.map(({ acceptors, voters, needed }, i) => {
        const isCounted = hasRun && i <= chosen;
        const hue = isCounted ? (i === stall ? "bad" : "good") : "gray";
        const row = Math.max(34, server) + 5;
        return (
          <At key={i} x={xOf(i)}>
            <Text y={text} text={`Slot ${i + 1}`} size={text} />
            <rect
              x={2 - span / 2}
              y={belt + 13}
              width={span - 4}
              height={count + text - belt - 11}
              rx={10}
              style={{ fill: tint(hue, 0.14) }}
            />
            <Text y={belt + 13 + 1.4 * text} text={EVENTS[i]!} size={text - (isWide ? 2 : 0)} />
            {[OLD, NEW.filter((id) => RUNNING[i]!.includes(id))].flatMap((ids, y) =>
              ids.map((id, x) => (
                <At key={id} x={(x - (ids.length - 1) / 2) * 1.05 * server} y={servers + y * row}>
                  <Server
                    id={id}
                    size={server}
                    isRunning={RUNNING[i]!.includes(id)}
                    hasAccepted={isCounted && acceptors.includes(id)}
                  />
                </At>
              )),
            )}
            {isCounted && (
              <Text
                y={count - text / 2}
                text={`${acceptors.length} of ${voters.length}${isWide ? " voters" : ""}\n${i === stall ? `needs ${needed}` : "chosen"}`}
                hue={hue}
                size={text}
              />
            )}
          </At>
        );
      })}
      {votes.map(({ command }, i) => (
        <At key={command} x={xOf(i)} y={belt - bag / 2}>
          {command !== CHANGE && (
            <Person
              id={{ Alice: "c1", Bob: "c2" }[command] ?? command}
              mood={hasRun ? (i < chosen ? "happy" : "sad") : "neutral"}
              y={-bag / 2 - 0.42 * face}
              size={face}
            />
          )}
          <Suitcase
            bag={{ name: command, ballot: 1, isKnown: i < chosen }}
            width={0.8 * span}
            height={bag}
            hasBallots={false}
          />
        </At>
      ))}
      {hasRun ? (
        <Text
          x={width / 2 - 40}
          y={footer}
          max={width - 100}
          text={newsOf(votes)}
          hue={stall < 0 ? "good" : "bad"}
          size={text + (isWide ? 2 : 0)}
        />
      ) : (
        <At x={width / 2} y={footer}>
          <Button label="Run the log" width={10 * text} height={44} onPress={() => setRun(true)}>
            <Text text="Run the log" size={text + 2} />
          </Button>
        </At>
      )}
      <ExampleTag x={width - 6} y={footer} anchor="end" size={13} />
      <Thumb
        dial={createDial("Slot for the change", [0, 1, 2, 3], [slot, move], (i) => `slot ${i + 1}`)}
        at={(i) => [xOf(i), belt - bag - (isWide ? 22 : 15)]}
        isBare
      />
      <Cheer when={hasRun && stall < 0} />
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: () =>
    "A, B, and C vote on slot 1. B crashes before slot 2. Before slot 3, C crashes, and D and E arrive. Pick the slot for the command that adds D and E.",
  Picture,
} satisfies Drawing<null>;
