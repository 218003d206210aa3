/** A puzzle in which the learner adds one event to Rosa's trail, so that Paula's last timestamp goes up. */
import { useState } from "react";
import type { Trails } from "../../../protocols/lamport-clocks/trails.ts";
import { At, Text, type Drawing } from "../kit/index.ts";
import { Pressable } from "../kit/Button.tsx";
import { Cheer } from "../kit/Cheer.tsx";
import { describeDiagram, Diagram } from "./parts/Diagram.tsx";
import { withEvent } from "./parts/edits.ts";
import { isOnTarget } from "./parts/remarks.ts";
import { Ring } from "./parts/Ring.tsx";
import { layOutTrails, type TrailProps } from "./parts/trail-layout.ts";
import { Verdict } from "./parts/Verdict.tsx";

/** A moment in each gap between Rosa's events, in simulated µs. */
const GAPS = [1_020_000, 1_340_000, 1_700_000, 2_030_000];

/** Says why an event at this time didn't raise Paula's timestamp. */
function hintFor({ stones }: Trails, time: number): string {
  const next = stones.find((stone) => stone.node === "r" && stone.time > time);
  return next
    ? "q’s 4 is still larger than r’s 2,\nso the extra event changes nothing."
    : "r’s message already left,\nso p never hears about that event.";
}

function Picture(props: TrailProps) {
  const [chosen, setChosen] = useState<number | null>(null);
  const { target, ...untried } = props.facts;
  const facts = chosen === null ? untried : withEvent(props.facts, "r", chosen);
  const { xAt, yOf, radius } = layOutTrails(props);
  const isSolved = facts.stones.some((stone) => isOnTarget(stone, facts));
  const text =
    chosen === null || isSolved
      ? `p’s last event gets ${facts.path.length}.\nGoal: ${target?.stamp}`
      : hintFor(facts, chosen);
  // The gold path runs through the right gap, so it appears only after the first try.
  const shown = chosen === null ? { ...facts, path: [] } : facts;
  return (
    <>
      <Diagram {...props} facts={shown} sign={<Verdict text={text} width={props.width} />} />
      {GAPS.map(
        (time, i) =>
          time !== chosen && (
            <Pressable
              key={time}
              label={`Add an event in gap ${i + 1}`}
              onPress={() => setChosen(time)}
            >
              <At x={xAt(time)} y={yOf("r")}>
                <Ring radius={0.8 * radius} />
                <Text text="+" size={radius + 2} hue="blue" />
              </At>
            </Pressable>
          ),
      )}
      <Cheer when={isSolved} />
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: describeDiagram,
  Picture,
} satisfies Drawing<Trails>;
