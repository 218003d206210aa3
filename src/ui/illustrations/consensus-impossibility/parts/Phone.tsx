import type { Hiker } from "../../../../protocols/consensus-impossibility/mountain.ts";
import type { Proposed } from "../../../../protocols/consensus-impossibility/round.ts";
import {
  At,
  color,
  EDGE,
  Emblem,
  Explained,
  Head,
  SCENERY,
  SURFACE,
  Text,
  Timer,
  useEnvironment,
} from "../../kit/index.ts";
import { Token } from "./Places.tsx";

interface PhoneProps {
  readonly hiker: Hiker;
  readonly senders: readonly string[];
  /** The height of a row. */
  readonly row: number;
  readonly isHidden: boolean;
  /** Given the time at the playhead, the phone shows its wait for a straggler. */
  readonly time?: number | undefined;
}

/** A phone that has every text shows its wait only if it's at least this long, in µs. */
const LONG_WAIT = 100_000;

/** Returns the width and height of a phone with this many rows. */
export const phoneSize = (row: number, rows: number) => [44 + 1.5 * row, 44 + rows * row] as const;

/** Returns the legend's entry for one row of a phone. */
function entryOf(value: Proposed | undefined, step: Hiker["step"]) {
  if (step === "idle") return { as: false } as const;
  if (value === undefined)
    return {
      as: "Empty: this hiker’s text hasn’t been counted",
      forChild: "Empty spot: no letter yet",
    } as const;
  if (value === null)
    return {
      as: "Unsure: the sender saw no majority",
      forChild: "Question mark: I can’t tell who won",
    } as const;
  return step === "proposing"
    ? ({
        as: "Proposal (square): the sender saw a majority for this place",
        forChild: "Square: I saw this place win",
      } as const)
    : ({
        as: "Vote (circle): the sender’s pick in this round",
        forChild: "Circle: a vote",
      } as const);
}

export function EmptyBattery({ y }: { readonly y: number }) {
  return (
    <path
      d={`M-18 ${y - 10} h33 v6 h4 v8 h-4 v6 h-33 Z m5 5 v10`}
      strokeWidth={3}
      style={{ fill: "none", stroke: color("bad") }}
    />
  );
}

/** Draws a hiker's phone, or a child's notepad, with what each sender has said in this step. */
export function Phone({
  hiker: { id, step, round, value, heard },
  senders,
  row,
  isHidden,
  time,
}: PhoneProps) {
  const { nodeOf, isForChild, isChallenge } = useEnvironment();
  // A final challenge has rounds of its own.
  const title = `${isChallenge ? "Try" : "Round"} ${round}`;
  const status = nodeOf(id)?.status ?? "up";
  const [width, height] = phoneSize(row, senders.length);
  const isOff = status === "crashed" && !isHidden;
  const heading =
    status === "paused"
      ? "paused"
      : {
          idle: "votes",
          voting: "votes",
          proposing: isForChild ? "news" : "proposals",
          decided: "decided",
        }[step];
  const isOn = !isOff && !isHidden;
  const wait = nodeOf(id)?.timers.find(({ label }) => label === "wait");
  const isSittingOut =
    wait &&
    time !== undefined &&
    wait.due - wait.set >= LONG_WAIT &&
    senders.every((sender) => sender in heard);
  const stopwatch = wait && time !== undefined && (
    <Explained
      as="Timeout: when it runs out, this hiker stops waiting for texts"
      forChild="Stopwatch: how long I’ll keep waiting"
    >
      <Timer
        left={(wait.due - time) / Math.max(1, wait.due - wait.set)}
        hue="blue"
        size={isSittingOut ? 14 : 0.8 * row}
      />
    </Explained>
  );
  return (
    <At y={-height / 2}>
      <rect
        x={-width / 2}
        width={width}
        height={height}
        rx={isForChild ? 3 : 12}
        strokeWidth={isForChild ? 1.6 : 4}
        style={{ fill: !isOn ? SCENERY.metal : isForChild ? SCENERY.paper : SURFACE, stroke: EDGE }}
      />
      {isOff &&
        (isForChild ? <Emblem name="zzz" y={height / 2} /> : <EmptyBattery y={height / 2} />)}
      {isHidden && <Text y={height / 2} text={"You\ncan’t\nsee this"} size={13} />}
      {isOn && isSittingOut && <At y={15}>{stopwatch}</At>}
      {isOn && !isSittingOut && round > 0 && <Text y={14} text={title} size={13} hue="gray" />}
      {isOn && <Text y={30} text={heading} size={13} />}
      {isOn && step === "decided" && <Token y={(height + 36) / 2} value={value} size={1.9 * row} />}
      {isOn &&
        step !== "decided" &&
        senders.map((sender, i) => (
          <At key={sender} y={40 + (i + 0.5) * row}>
            <Head id={sender} mood="neutral" x={-0.6 * row} size={0.72 * row} />
            {stopwatch && !(sender in heard) ? (
              <At x={0.6 * row} y={1}>
                {stopwatch}
              </At>
            ) : (
              <Explained {...entryOf(heard[sender], step)}>
                <Token
                  x={0.6 * row}
                  value={heard[sender]}
                  size={0.84 * row}
                  isProposal={step === "proposing"}
                />
              </Explained>
            )}
          </At>
        ))}
    </At>
  );
}
