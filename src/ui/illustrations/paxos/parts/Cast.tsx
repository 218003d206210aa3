/** The proposers with their notepads, the acceptors with their signs and slates, and the learners. */
import type { Acceptor, Learner, Proposer } from "../../../../protocols/paxos/factory.ts";
import {
  At,
  Chip,
  Clickable,
  color,
  EDGE,
  Emblem,
  Explained,
  Head,
  hueOf,
  Machine,
  Mark,
  Person,
  SCENERY,
  SURFACE,
  Text,
  tint,
  useEnvironment,
} from "../../kit/index.ts";
import { Fruit } from "./Fruit.tsx";

/** Draws a ballot in a circle. */
export function Sign({ ballot, radius }: { readonly ballot: number; readonly radius: number }) {
  const r = Math.max(12, radius);
  // Three digits need a wider sign.
  const half = ballot > 99 ? 1.25 * r : r;
  return (
    <>
      <rect
        x={-half}
        y={-r}
        width={2 * half}
        height={2 * r}
        rx={r}
        strokeWidth={radius > 12 ? 3.5 : 2}
        style={{ fill: SURFACE, stroke: color(ballot > 0 ? "orange" : "gray") }}
      />
      <Text text={ballot > 0 ? String(ballot) : "–"} size={Math.max(13, 1.15 * radius)} />
    </>
  );
}

interface StationProps {
  readonly acceptor: Acceptor;
  readonly width: number;
  readonly height: number;
  readonly hasBallots: boolean;
  readonly isHidden: boolean;
}

/** Draws an acceptor, centered. Its sign has the ballot that it promised, and its slate has what it accepted. */
export function Station({
  acceptor: { id, promised, accepted, isWriting },
  width,
  height,
  hasBallots,
  isHidden,
}: StationProps) {
  const { you, isForChild } = useEnvironment();
  const room = height - 32;
  const [isTall, isWide] = [room >= 44, width > 150];
  const sign = !hasBallots ? 0 : isTall && isWide ? 66 : 32;
  const slate = width - sign - 10;
  const left = -width / 2 + sign + 5;
  const fruit = Math.min(room - 2, isWide ? (hasBallots ? 28 : 36) : 0);
  const words =
    accepted &&
    (!hasBallots
      ? accepted.value
      : isWide && isTall
        ? `${accepted.value}\n${isForChild ? "#" : "ballot "}${accepted.number}`
        : isWide && !isForChild && accepted.number < 10
          ? `${accepted.value}, ballot ${accepted.number}`
          : `${accepted.number}: ${accepted.value}`);
  return (
    <Machine id={id} width={width} height={height} hue={id === you ? "orange" : undefined}>
      {isHidden ? (
        <Explained
          as="Hidden: you can’t see this acceptor’s state"
          forChild="Question mark: you can’t see this slate"
        >
          <Mark kind="unknown" size={Math.min(30, room)} />
        </Explained>
      ) : (
        <>
          {hasBallots && (
            <At x={(sign - width) / 2 + 3}>
              <At y={sign > 40 ? -7 : 0}>
                <Explained
                  as={promised > 0 && "Promised: this acceptor’s highest ballot so far"}
                  forChild={promised > 0 && "Cook’s circle: the biggest number so far"}
                >
                  <Sign ballot={promised} radius={Math.min(sign > 40 ? 16 : 12, room / 2)} />
                </Explained>
              </At>
              {sign > 40 && <Text y={19} text="promised" size={13} weight={500} />}
            </At>
          )}
          <rect
            x={left}
            y={-room / 2}
            width={slate}
            height={room}
            rx={4}
            strokeWidth={3}
            style={{
              fill: accepted ? tint(hueOf(accepted.value), 0.2) : SCENERY.stone,
              stroke: SCENERY.wood,
            }}
          />
          {accepted && isWide && (
            <Fruit value={accepted.value} x={left + 5 + fruit / 2} size={fruit} />
          )}
          {!accepted && (
            <Text
              x={left + slate / 2}
              text={isWide && isTall && !isForChild ? "nothing\naccepted" : "empty"}
              size={13}
              weight={500}
            />
          )}
          {words && (
            <Text x={left + (slate + fruit) / 2} text={words} size={hasBallots ? 13 : 18} />
          )}
          {isWriting && hasBallots && !isForChild && (
            <Explained as="Disk write: the acceptor is saving its state">
              <Emblem name="floppy-disk" x={width / 2 - 18} y={-height / 2} size={18} />
            </Explained>
          )}
        </>
      )}
    </Machine>
  );
}

function statusOf(
  { state, wants, promises, proposal, yeses }: Proposer,
  needed: number,
  hasBallots: boolean,
): string {
  if (state === "backingOff") return "backing off";
  if (state === "done") return `It’s ${proposal}!`;
  if (state === "accepting") return `${proposal}: ${yeses} of ${needed}`;
  return state === "preparing" && hasBallots && promises.length > 0
    ? `promises: ${promises.length}`
    : `wants ${wants}`;
}

/** Draws the promises that a proposer has collected, from the top center. Once it proposes, the deciding report is marked, in red if it was ignored. */
function Notepad({
  proposer: { promises, highest, proposal },
  width,
}: {
  readonly proposer: Proposer;
  readonly width: number;
}) {
  const { isForChild } = useEnvironment();
  const isSpelledOut = width > 100 && !isForChild && (highest?.number ?? 0) < 100;
  const heading = isSpelledOut ? 18 : 0;
  const pitch = width > 100 ? 22 : 18;
  // The names in a child's story are longer, so a narrow notepad needs a shorter word.
  const nothing = isForChild && width <= 100 ? "none" : "nothing";
  return (
    <>
      <rect
        x={-width / 2}
        width={width}
        height={heading + promises.length * pitch + 12}
        rx={4}
        strokeWidth={1.5}
        style={{ fill: SCENERY.paper, stroke: EDGE }}
      />
      {isSpelledOut && <Text y={16} text="Phase 1 reports" hue="orange" size={13} />}
      {[-0.3, -0.1, 0.1, 0.3].map((at) => (
        <path key={at} d={`M${at * width} -3 v7`} strokeWidth={2.5} style={{ stroke: EDGE }} />
      ))}
      {promises
        .toSorted((a, b) => a.from.localeCompare(b.from))
        .map(({ from, accepted }, i) => (
          <At key={from} y={heading + 8 + (i + 0.5) * pitch}>
            {accepted && proposal !== null && accepted.number === highest?.number && (
              <rect
                x={3 - width / 2}
                y={1 - pitch / 2}
                width={width - 6}
                height={pitch - 2}
                rx={4}
                style={{
                  fill: accepted.value === proposal ? tint("orange", 0.3) : tint("bad", 0.35),
                }}
              />
            )}
            <Explained
              as={
                accepted !== null && "Report: the ballot and value that an acceptor last accepted"
              }
            >
              <Text
                x={6 - width / 2}
                anchor="start"
                size={13}
                weight={accepted ? 680 : 500}
                text={
                  accepted
                    ? isSpelledOut
                      ? `${from}: ${accepted.value}, ballot ${accepted.number}`
                      : `${from}${width > 100 ? " had" : ""} ${accepted.number}: ${accepted.value}`
                    : `${from}${width > 100 && !isSpelledOut ? " had" : ":"} ${nothing}`
                }
              />
            </Explained>
          </At>
        ))}
    </>
  );
}

interface PartnerProps {
  readonly proposer: Proposer;
  /** The person's height. */
  readonly size: number;
  /** The notepad's width, or 0 to leave it out. */
  readonly pad: number;
  readonly needed: number;
  readonly hasBallots: boolean;
  readonly isHidden: boolean;
  /** Whether the batch is ruined. */
  readonly isDismayed: boolean;
  readonly isRejected?: boolean;
  readonly isTied?: boolean;
}

/** Draws a proposer, who holds up a ballot in one hand and a fruit in the other. */
export function Partner({
  proposer,
  size,
  pad,
  needed,
  hasBallots,
  isHidden,
  isDismayed,
  isRejected,
  isTied,
}: PartnerProps) {
  const { you, nodeOf } = useEnvironment();
  const { id, state, ballot, proposal, wants } = proposer;
  const isPaused = nodeOf(id)?.status === "paused";
  const fruit = state === "accepting" || state === "done" ? proposal : wants;
  const isDown = state === "down" && !isHidden;
  const moodOf = () => {
    if (isHidden) return "neutral";
    if (isDown || isPaused) return "asleep";
    if (isDismayed) return "sad";
    return (isRejected || isTied) && state !== "done" ? "worried" : undefined;
  };
  const hand = 0.5 * size;
  // Empty reports no longer matter once the proposer is done.
  const hasNotes =
    state === "done"
      ? proposer.highest !== null
      : state !== "backingOff" && proposer.promises.length > 0;
  return (
    <>
      <Clickable
        subject={{ type: "node", id }}
        x={-0.7 * size}
        y={-size / 2 - 22}
        width={1.4 * size}
        height={size + 22}
      >
        <At opacity={isDown ? 0.5 : 1}>
          <Person id={id} size={size} mood={moodOf()} />
        </At>
        {isDown && <Mark kind="cross" x={0.4 * size} y={-0.3 * size} />}
        <Text y={-size / 2 - 10} text={id === you ? "You" : id} />
      </Clickable>
      {!isHidden && !isDown && (
        <>
          {fruit && <Fruit value={fruit} x={hand} y={0.22 * size} size={0.42 * size} />}
          {hasBallots && ballot > 0 && (
            <At x={-hand}>
              <Explained
                as="Ballot: the number of this proposer’s attempt"
                forChild="Sign: the number on this child’s notes"
              >
                <path d={`M0 0 V${0.42 * size}`} strokeWidth={4} style={{ stroke: SCENERY.wood }} />
                <Sign ballot={ballot} radius={0.19 * size} />
              </Explained>
            </At>
          )}
          <Explained
            as={
              state === "accepting" &&
              !isPaused &&
              "Tally: the yeses received, out of the number needed"
            }
            forChild={state === "accepting" && !isPaused && "Count: how many cooks said yes"}
          >
            <Chip
              y={size / 2 + 11}
              text={isPaused ? "paused" : statusOf(proposer, needed, hasBallots)}
              hue={state === "done" ? (isDismayed ? "bad" : "good") : "gray"}
              size={13}
            />
          </Explained>
          {pad > 0 && hasBallots && hasNotes && (
            <At y={size / 2 + 30}>
              <Notepad proposer={proposer} width={pad} />
            </At>
          )}
        </>
      )}
    </>
  );
}

interface ListenerProps {
  readonly learner: Learner;
  readonly emblem: string;
  readonly size: number;
  /** How many of its links to the acceptors are cut, if the picture doesn't draw them. */
  readonly cuts: number;
}

/** Draws a learner with what it has learned. */
export function Listener({ learner: { id, values }, emblem, size, cuts }: ListenerProps) {
  const { isForChild, nodeOf } = useEnvironment();
  const isDown = nodeOf(id)?.status === "crashed";
  const [first, second] = values;
  const known = second ? `${first}, ${second}!` : first ? `It’s ${first}!` : "no news";
  const below = 0.45 * size + 10;
  return (
    <>
      <Clickable
        subject={{ type: "node", id }}
        x={-Math.max(32, 0.6 * size)}
        y={-0.4 * size - 21}
        width={Math.max(64, 1.2 * size)}
        height={0.85 * size + 21}
      >
        <At opacity={isDown ? 0.4 : 1}>
          {isForChild ? (
            <Head id={id} size={0.6 * size} />
          ) : (
            <Emblem name={emblem} size={0.75 * size} />
          )}
        </At>
        <Text y={-0.4 * size - 10} text={id} />
      </Clickable>
      {isDown ? (
        <Mark kind="cross" x={0.45 * size} />
      ) : (
        first && <Fruit value={first} x={0.45 * size} y={0.15 * size} size={0.42 * size} />
      )}
      <Chip
        y={below}
        text={isDown ? "crashed" : known}
        hue={isDown || !first ? "gray" : second ? "bad" : "good"}
        size={13}
      />
      {cuts > 0 && (
        <Text
          y={below + 22}
          text={`${cuts} cut ${cuts > 1 ? "links" : "link"}`}
          hue="bad"
          size={13}
        />
      )}
    </>
  );
}
