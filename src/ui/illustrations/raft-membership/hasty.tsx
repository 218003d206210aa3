/** A puzzle in which the learner makes an empty server a voter, stalls the cluster with one crash, and then rescues it. */
import { useState } from "react";
import {
  At,
  Bubble,
  Chip,
  Crown,
  EDGE,
  ExampleTag,
  Person,
  SCENERY,
  Scenery,
  Text,
  tint,
  useEnvironment,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Button, Pressable } from "../kit/Button.tsx";
import { Cheer } from "../kit/Cheer.tsx";
import { Thumb } from "../kit/Thumb.tsx";
import { createDial } from "../kit/use-dial.ts";
import { hueOfList } from "./parts/List.tsx";
import { Plank, seatOf } from "./parts/Plank.tsx";
import { Voter } from "./parts/Voter.tsx";

const WIDE = { header: 52, pivot: 240, stand: 56, rider: 80, text: 18, button: 200 };
const NARROW = { header: 46, pivot: 176, stand: 38, rider: 50, text: 13, button: 134 };
const [FOLLOWERS, LEADER, NEWCOMER] = [["n1", "n2"], "n3", "n4"];
/** The length of the leader's log. */
const ENTRIES = 900;
const PAGES = Array.from({ length: ENTRIES / 100 }, (_, i) => 100 * i);

interface Setup {
  readonly isVoter: boolean;
  /** How many entries the new server has. */
  readonly copied: number;
  readonly down: readonly string[];
}

/** Sorts the voters by whether they can store a new entry. */
function countOf({ isVoter, copied, down }: Setup) {
  const voters = [...FOLLOWERS, LEADER, ...(isVoter ? [NEWCOMER] : [])];
  const silent = voters.filter((id) => (id === NEWCOMER ? copied < ENTRIES : down.includes(id)));
  const backers = voters.filter((id) => !silent.includes(id));
  return { voters, backers, silent, isStalled: backers.length <= silent.length };
}

const formatLog = (copied: number) => `${copied} of ${ENTRIES} entries`;

function Picture({ width, height }: PictureProps<null>) {
  const { nameOf } = useEnvironment();
  const [setup, setSetup] = useState<Setup>({ isVoter: false, copied: 0, down: [] });
  const [hasStalled, setHasStalled] = useState(false);
  const { header, pivot, stand, rider, text, button } = width > 500 ? WIDE : NARROW;
  const { isVoter, copied, down } = setup;
  const { voters, backers, silent, isStalled } = countOf(setup);
  const sides = { backers, silent, half: 0.4 * width };
  const xOfLog = (count: number) => width * (0.48 + (0.44 * count) / ENTRIES);
  const middle = 0.42 * width;
  const isSolved = hasStalled && isVoter && down.length === 1 && !isStalled;
  const task = isSolved
    ? "Solved! That’s why n4 copies the log before it gets a vote."
    : hasStalled
      ? "2. Fix it while n4 is a voter and one server is down."
      : `1. Stall bookings with just one crash${down.length > 1 ? ", not two" : ""}.`;
  const promotion = `Make ${nameOf(NEWCOMER)} a ${isVoter ? "learner" : "voter"}`;

  function change(changes: Partial<Setup>): void {
    const next = { ...setup, ...changes };
    setSetup(next);
    if (next.down.length === 1 && countOf(next).isStalled) setHasStalled(true);
  }

  return (
    <>
      <Scenery width={width} height={height} rx={10} fill={SCENERY.sky} />
      <Scenery
        y={pivot + 10}
        width={width}
        height={height - pivot - 10}
        rx={10}
        fill={SCENERY.grass}
      />
      <rect width={width} height={header} rx={10} style={{ fill: SCENERY.paper }} />
      <Text x={12} y={header / 2} anchor="start" max={width - 96} text={task} size={text + 1} />
      <ExampleTag x={width - 6} y={header / 2} anchor="end" size={13} />
      <At x={0.26 * width} y={header + 0.46 * rider}>
        <Person id="c1" size={0.8 * rider} mood={isStalled ? "sad" : "happy"} />
        <Bubble
          x={0.38 * rider}
          side="right"
          text={isStalled ? "I can’t book!" : "Booked!"}
          hue={isStalled ? "bad" : "good"}
          size={text}
        />
      </At>
      <At x={middle} y={pivot}>
        <Plank {...sides} stand={stand} text={text} />
      </At>
      {[...FOLLOWERS, LEADER, NEWCOMER].map((id) => {
        const { x, y, rotate, pitch } = voters.includes(id)
          ? seatOf(id, sides)
          : { x: 0.495 * width, y: stand, rotate: 0, pitch: Infinity };
        const size = Math.min(rider, 0.84 * pitch);
        const [isDown, isBehind] = [down.includes(id), id === NEWCOMER && copied < ENTRIES];
        const robot = (
          <Voter
            id={id}
            hue={isDown || !voters.includes(id) ? "gray" : hueOfList(voters)}
            size={size}
            expression={isDown ? "down" : isStalled ? "worried" : isBehind ? "calm" : "glad"}
            isRaised={backers.includes(id)}
          />
        );
        return (
          <At key={id} x={middle + x} y={pivot + y} rotate={rotate}>
            <At y={-size}>
              {FOLLOWERS.includes(id) ? (
                <Pressable
                  label={`${isDown ? "Restart" : "Crash"} ${nameOf(id)}`}
                  onPress={() =>
                    change({ down: isDown ? down.filter((one) => one !== id) : [...down, id] })
                  }
                >
                  <rect
                    x={-0.56 * size}
                    y={-4}
                    width={1.12 * size}
                    height={size + 4}
                    rx={10}
                    strokeWidth={2}
                    style={{ fill: "var(--act)", fillOpacity: 0.08, stroke: "var(--act)" }}
                  />
                  {robot}
                </Pressable>
              ) : (
                robot
              )}
              {id === LEADER && (
                <At y={-0.11 * size}>
                  <Crown size={0.46 * size} />
                </At>
              )}
              {isBehind && isVoter && <Bubble y={-4} text="Still copying!" size={text} />}
            </At>
            {!voters.includes(id) && <Text y={text} text="learner" size={text} />}
          </At>
        );
      })}
      <Chip
        x={middle}
        y={pivot + stand + 2.4 * text}
        text={`${backers.length} of ${voters.length} can store a booking: ${isStalled ? "stalled" : "majority"}`}
        hue={isStalled ? "bad" : "good"}
        look="solid"
        size={text + 1}
      />
      <At x={0.22 * width} y={height - 2.9 * text}>
        <Button
          label={promotion}
          width={button}
          height={40}
          onPress={() => change({ isVoter: !isVoter })}
        >
          <Text text={promotion} size={text + 1} />
        </Button>
      </At>
      <Text
        x={0.7 * width}
        y={height - 4.2 * text}
        text={`n4’s log: ${formatLog(copied)}`}
        size={text}
      />
      {/* Each page stands for 100 entries, and it fills in once the new server has copied them. */}
      {PAGES.map((first) => (
        <rect
          key={first}
          x={xOfLog(first) + 1.5}
          y={height - 3 * text}
          width={xOfLog(100) - xOfLog(0) - 3}
          height={2 * text}
          rx={3}
          strokeWidth={1.5}
          strokeDasharray={first < copied ? undefined : "3 3"}
          style={{ fill: first < copied ? tint("good", 0.6) : SCENERY.paper, stroke: EDGE }}
        />
      ))}
      <Thumb
        dial={createDial(
          `${nameOf(NEWCOMER)}’s log`,
          [0, 300, 600, ENTRIES],
          [copied, (count) => change({ copied: count })],
          formatLog,
        )}
        at={(count) => [xOfLog(count), height - 2 * text]}
      />
      <Cheer when={isSolved} />
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: () =>
    "In this example, n1, n2, and n3 are voters, and n4 is a learner with an empty log. Stall bookings with one crash. Then fix that while n4 is a voter and one server is down.",
  Picture,
} satisfies Drawing<null>;
