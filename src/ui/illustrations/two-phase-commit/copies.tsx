/** A puzzle: the learner chooses how many machines must log the decision and how many logs a standby reads, and then faces the worst crash. */
import { useState } from "react";
import {
  At,
  Bubble,
  Chip,
  color,
  ExampleTag,
  Person,
  Text,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Button } from "../kit/Button.tsx";
import { Cheer } from "../kit/Cheer.tsx";
import { Thumb } from "../kit/Thumb.tsx";
import { createDial } from "../kit/use-dial.ts";
import { DESK_HEIGHT, layoutOf } from "./parts/layout.ts";
import { Replica, replicaDeskOf } from "./parts/Replica.tsx";
import { Backdrop, PosedShop } from "./parts/Vignette.tsx";
import { MACHINES, worstCrash } from "./parts/worst-crash.ts";

const RECORDS = {
  prepared: "voted yes",
  "in doubt": "voted yes",
  committed: "commit",
  aborted: "abort",
};

const ENDINGS = {
  split: {
    story:
      "The coordinator tells the hall and crashes.\nStandby 2 reads no “commit,” so it aborts.",
    hue: "bad",
    shops: ["committed", "aborted", "aborted"],
    says: "No cake,\nno band?!",
    mood: "sad",
  },
  "read-blocked": {
    story:
      "The coordinator tells the hall and crashes.\nStandby 2 is stuck waiting for a third log.",
    hue: "warning",
    shops: ["committed", "in doubt", "in doubt"],
    says: "Hello? Is my\nparty on?",
    mood: "worried",
  },
  "write-blocked": {
    story:
      "Standby 2 crashes before it logs “commit.”\nThe coordinator is stuck waiting for a third copy.",
    hue: "warning",
    shops: ["in doubt", "in doubt", "in doubt"],
    says: "Hello? Is my\nparty on?",
    mood: "worried",
  },
  committed: {
    story:
      "The two frames overlap, so Standby 2 finds\n“commit,” and no one waits for all three logs.",
    hue: "good",
    shops: ["committed", "committed", "committed"],
    says: "Crash?\nWhat crash?",
    mood: "happy",
  },
} as const;

function Picture({ width, height }: PictureProps<null>) {
  const [copies, setCopies] = useState(1);
  const [reads, setReads] = useState(1);
  const [isTested, setTested] = useState(false);
  const layout = layoutOf(width, height);
  const { columns, top, shopWidth, shopHeight, isNarrow } = layout;
  const { level, deskWidth } = replicaDeskOf(layout);
  const crash = isTested ? worstCrash(copies, reads) : null;
  const ending = crash && ENDINGS[crash.ending];
  const [pad, font, person] = isNarrow ? [3, 13, 40] : [14, 18, 54];
  const ground = top + shopHeight + (isNarrow ? 6 : 0);
  const [left, road] = [columns[0]! - deskWidth / 2 - pad, (ground + height) / 2];
  const edgeOf = (count: number) => columns[count - 1]! + deskWidth / 2 + pad;
  const readEdgeOf = (count: number) => width - edgeOf(count);
  const chooser = (set: (count: number) => void) => (count: number) => {
    set(count);
    setTested(false);
  };
  const retry = crash?.ending === "committed" ? "Try other sizes" : "Try again";
  const action = isTested ? retry : "Try the worst crash";
  const leader = crash?.victim === 0 ? 2 : 0;
  const storyY = level + DESK_HEIGHT + (isNarrow ? 27 : 39);
  const recordOf = (machine: number) => {
    // A standby copies the decision to its own log before it announces it.
    if (crash?.ending === "committed" && machine === leader) return "commit";
    if (machine < copies && !(crash?.isEarly && crash.victim === machine)) return "commit";
    return crash?.ending === "split" && machine >= MACHINES - reads ? "abort" : "started";
  };
  return (
    <>
      <Backdrop width={width} height={height} ground={ground} />
      <rect
        x={left}
        y={4}
        width={edgeOf(copies) - left}
        height={level + DESK_HEIGHT + 2}
        rx={12}
        strokeWidth={2.5}
        fillOpacity={0.13}
        style={{ fill: color("good"), stroke: color("good") }}
      />
      <rect
        x={readEdgeOf(reads)}
        y={8}
        width={width - left - readEdgeOf(reads)}
        height={level + DESK_HEIGHT + 1}
        rx={12}
        strokeWidth={2.5}
        fillOpacity={0.13}
        style={{ fill: color("purple"), stroke: color("purple") }}
      />
      {columns.map((x, i) => {
        const state = ending?.shops[i] ?? "prepared";
        return (
          <g key={x}>
            <Replica
              index={i}
              layout={layout}
              record={recordOf(i)}
              isDown={crash?.victim === i}
              isLeader={i === leader}
            />
            <PosedShop
              index={i}
              x={x}
              ground={ground}
              width={shopWidth}
              height={shopHeight}
              state={state}
              record={RECORDS[state]}
              isMissing={state === "aborted"}
            />
          </g>
        );
      })}
      {ending ? (
        <Chip x={width / 2} y={storyY} text={ending.story} hue={ending.hue} size={font} />
      ) : (
        <>
          <Chip
            x={0.25 * width}
            y={storyY}
            text={`Write “commit” to\n${copies} of 3 logs`}
            hue="good"
            size={font}
          />
          <Chip
            x={0.75 * width}
            y={storyY}
            text={`After a crash, read\n${reads} of 3 logs`}
            hue="purple"
            size={font}
          />
        </>
      )}
      <Person id="Alice" x={0.7 * person} y={road} size={person} mood={ending?.mood ?? "neutral"} />
      <Bubble
        x={1.2 * person}
        y={road}
        side="right"
        text={ending?.says ?? "Fingers\ncrossed!"}
        size={isNarrow ? 13 : 15}
      />
      <ExampleTag x={width - (isNarrow ? 163 : 10)} y={road} anchor="end" size={13} />
      <At x={isNarrow ? width - 81 : width / 2} y={road}>
        <Button
          label={action}
          width={12 * font}
          height={2.4 * font + 4}
          onPress={() => setTested(!isTested)}
        >
          <Text text={action} size={font + 1} />
        </Button>
      </At>
      <Thumb
        at={(count) => [Math.min(edgeOf(count), width - 16), isNarrow ? 19 : 34]}
        dial={createDial("Copies to wait for", [1, 2, 3], [copies, chooser(setCopies)])}
        isBare
      />
      <Thumb
        at={(count) => [Math.max(readEdgeOf(count), 16), isNarrow ? 52 : 74]}
        dial={createDial("Logs to read", [1, 2, 3], [reads, chooser(setReads)])}
        isBare
      />
      <Cheer when={crash?.ending === "committed"} />
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: () =>
    "A coordinator and two standbys each have a log. Choose how many must log “commit” before the shops hear it, and how many a standby reads when it takes over.",
  Picture,
} satisfies Drawing<null>;
