/** The latest steps in the order that the database ran them, with a track for each doctor. */
import type { Ward } from "../../../../protocols/isolation/ward.ts";
import {
  Arrow,
  Chip,
  Explained,
  Head,
  SCENERY,
  Text,
  tint,
  useEnvironment,
  type Hue,
  type Point,
} from "../../kit/index.ts";
import { causeOf, isDiscarded } from "./causes.ts";
import { transactionsIn } from "./transactions.ts";

/** The colors of Ann and Bob, and of everything that they write. */
export const HUES: readonly Hue[] = ["cyan", "indigo"];
/** How many steps fit on a phone. */
const SLOTS = 6;
/** The least and the most room around a step's text. */
const [PADDING, MAX_SPACING] = [20, 36];

interface ScheduleProps {
  readonly facts: Ward;
  readonly width: number;
  readonly height: number;
}

function wordsOf(
  { text, anomaly }: Ward["steps"][number],
  isNarrow: boolean,
  isLow: boolean,
  isCrowded: boolean,
): string {
  if (isNarrow) return text.replace(" ", "\n").replace("Kim, Lee", "both");
  if (!isLow && !isCrowded && !anomaly) return text.replace(/^sees \d on$/, "$& call");
  return anomaly ? `${text}${isLow ? ": " : "\n"}${anomaly.replace("able read", "able")}` : text;
}

/** Names the rows that a step uses, because the precedence graph's conflicts depend on them. */
function withRows(step: Ward["steps"][number], isNarrow: boolean): Ward["steps"][number] {
  if (step.kind === "read") return { ...step, text: isNarrow ? "read both" : "read\nboth rows" };
  if (step.kind !== "write") return step;
  return { ...step, text: isNarrow ? `write ${step.by}` : `write\n${step.by}’s row` };
}

const sum = (numbers: readonly number[]): number => numbers.reduce((a, b) => a + b, 0);

/** Leaves out a doctor's committed transactions once the next one begins, unless that would hide an anomaly. */
function currentIn(steps: Ward["steps"]): Ward["steps"] {
  const current = steps.filter(({ by }, i) =>
    steps
      .slice(i)
      .filter((step) => step.by === by)
      .slice(0, -1)
      .every(({ kind }) => kind !== "commit"),
  );
  return steps.some((step) => step.anomaly && !current.includes(step)) ? steps : current;
}

export function Schedule({ facts, width, height }: ScheduleProps) {
  const { doctors, precede } = facts;
  const { measure, isLab, isForChild } = useEnvironment();
  const isNarrow = width < 500;
  const isLow = height < 90;
  const band = Math.min(0.4 * height, 46);
  const left = isNarrow ? 30 : 84;
  const room = width - left - (isNarrow ? 4 : 10);
  const slot = Math.floor(room / SLOTS);
  const recent = (isLab ? facts.steps : currentIn(facts.steps)).map((step) =>
    precede && !isForChild ? withRows(step, isNarrow) : step,
  );
  const isCrowded = recent.length > SLOTS;
  const widthOf = (step: Ward["steps"][number]) =>
    isNarrow
      ? slot
      : PADDING +
        Math.max(
          ...wordsOf(step, false, isLow, isCrowded)
            .split("\n")
            .map((line) => measure(line, 15)),
        );
  // The schedule shows as many of the latest steps as fit.
  const steps = recent.filter((_, i) => sum(recent.slice(i).map(widthOf)) <= room);
  const widths = steps.map(widthOf);
  const spacing = isNarrow ? 0 : Math.min(MAX_SPACING, (room - sum(widths)) / steps.length);
  const sideOf = (id: string) => doctors.findIndex((doctor) => doctor.id === id);
  const yOf = (side: number) => height * (0.25 + 0.5 * side);
  const placeOf = (i: number): Point => [
    left + sum(widths.slice(0, i)) + widths[i]! / 2 + (i + 0.5) * spacing,
    yOf(sideOf(steps[i]!.by)),
  ];
  // In the lab, the other doctor may have moved on to an unrelated transaction, so no step is singled out.
  const causes = isLab ? [] : steps.map((_, i) => causeOf(steps, i));
  /** Returns a point on the edge of a step that faces the other track, at this fraction of its width from its center. */
  const edgeOf = (i: number, across: number): Point => {
    const [x, y] = placeOf(i);
    return [x + across * widths[i]!, y + Math.sign(height / 2 - y) * 0.3 * band];
  };
  return (
    <>
      <rect width={width} height={height} style={{ fill: SCENERY.paper }} />
      {doctors.map(({ id }, side) => (
        <g key={id}>
          <Arrow
            from={[left, yOf(side)]}
            to={[width - 2, yOf(side)]}
            width={1.5}
            hue={HUES[side]}
          />
          <Head
            id={id}
            mood="neutral"
            x={isNarrow ? 15 : 22}
            y={yOf(side)}
            size={isNarrow ? 22 : 28}
          />
          {!isNarrow && <Text x={59} y={yOf(side)} text={id} hue={HUES[side]} size={15} />}
        </g>
      ))}
      {transactionsIn(recent, recent.length - steps.length).map(({ by, first, last }) => {
        // A transaction that began before the visible steps is cut off square at the left edge.
        const x = first < 0 ? left : placeOf(first)[0] - widths[first]! / 2;
        const box = {
          x,
          y: yOf(sideOf(by)) - band / 2,
          height: band,
          style: { fill: tint(HUES[sideOf(by)]!, 0.22) },
        };
        return (
          <g key={first}>
            {first < 0 && <rect {...box} width={18} />}
            <rect {...box} width={placeOf(last)[0] + widths[last]! / 2 - x} rx={9} />
          </g>
        );
      })}
      {precede?.map((id) => {
        // If the other doctor wrote nothing, the conflict is between this write and their read.
        const [earlier, later] = doctors[1 - sideOf(id)]!.write
          ? ["read", "write"]
          : ["write", "read"];
        const from = steps.findLastIndex(({ by, kind }) => by === id && kind === earlier);
        const to = steps.findLastIndex(({ by, kind }) => by !== id && kind === later);
        return (
          from >= 0 &&
          to > from && (
            <Arrow
              key={id}
              from={placeOf(from)}
              to={placeOf(to)}
              gap={0.42 * slot}
              hue={HUES[sideOf(id)]}
              width={3.5}
            />
          )
        );
      })}
      {causes.map(
        (cause, i) =>
          cause >= 0 && (
            <Arrow key={i} from={edgeOf(cause, 0.1)} to={edgeOf(i, -0.48)} hue="bad" width={3} />
          ),
      )}
      {steps.map((step, i) => {
        const { by, kind, anomaly } = step;
        const [x, y] = placeOf(i);
        const words = {
          x,
          y,
          text: wordsOf(step, isNarrow, isLow, isCrowded),
          size: isNarrow ? 13 : 15,
        };
        const isStruck = !isLab && isDiscarded(steps, i);
        if (!anomaly && causes.includes(i))
          return (
            <Explained
              key={i}
              as={!isLow && "Cause: the other doctor’s step behind the anomaly"}
              forChild={!isLow && "Start of the arrow: where the mix-up began"}
            >
              <Chip {...words} hue="bad" look={isStruck ? "gone" : "soft"} />
            </Explained>
          );
        // Earlier steps are plain text, so that the latest one and any anomaly stand out.
        if (!precede && !anomaly && kind !== "abort" && i < steps.length - 1)
          return (
            <Text key={i} {...words} weight={kind === "commit" ? 750 : 500} isStruck={isStruck} />
          );
        return (
          <Explained
            key={i}
            as={
              anomaly !== undefined &&
              isNarrow &&
              "Anomaly: this step succeeded but gave a wrong result"
            }
            forChild={
              anomaly !== undefined && (!isLow || isNarrow) && "Red: this step caused a mix-up"
            }
          >
            <Chip
              {...words}
              hue={anomaly ? "bad" : kind === "abort" ? "warning" : HUES[sideOf(by)]!}
              look={
                anomaly || kind === "commit" || kind === "abort"
                  ? "solid"
                  : kind === "write"
                    ? "open"
                    : "soft"
              }
            />
          </Explained>
        );
      })}
    </>
  );
}
