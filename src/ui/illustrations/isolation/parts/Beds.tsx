/** Who depends on the data: the patients in their beds or, in the child's story, the dog. */
import type { Ward } from "../../../../protocols/isolation/ward.ts";
import {
  At,
  Chip,
  color,
  EDGE,
  SCENERY,
  SURFACE,
  Text,
  tint,
  useEnvironment,
  type Mood,
} from "../../kit/index.ts";
import { wordsFor } from "./Papers.tsx";
import { Patient, patientIn } from "./Patient.tsx";

/** Pillows and bowls stay pale in the dark theme. */
const WHITE = `light-dark(${SURFACE}, ${EDGE})`;

/** The dog looks the same in both themes. */
const DOG = {
  coat: "#e3b778",
  ears: "#8a5a3c",
  muzzle: "#fbf1dc",
  tongue: "#e8607a",
  ink: "#33261c",
};

const MAX_BEDS = 9;

/** Returns the most room that a bed gets in a picture of this width. */
export const bedWidthIn = (width: number): number => (width < 500 ? 50 : 80);

/** Returns whether the picture shows that no doctor is on call. */
export const isAbandoned = ({ table, showsAll, rows, doctors }: Ward): boolean =>
  (showsAll ?? table === "on call") && doctors.every(({ id }) => rows[id] !== "on");

/** Returns the indexes of the latest patients, who are the ones that fit. */
function latestOf({ rows, admitted }: Ward): number[] {
  const total = Math.max(Number(rows["patients"]), admitted);
  const length = Math.min(MAX_BEDS, total);
  return Array.from({ length }, (_, i) => total - length + i);
}

/** Says whether a report's two reads agree or, if there's no report, how the data compares with the real ward. */
export function verdictOf(facts: Ward): {
  text: string;
  isBad: boolean;
  isGood?: boolean;
} {
  const { table, rows, admitted, doctors, steps, showsAll } = facts;
  if (isAbandoned(facts)) return { text: "No doctor on call!", isBad: true };
  const { id, reads } = doctors.find((one) => one.id === steps.at(-1)?.by) ?? {};
  if (!showsAll && reads?.length === 2) {
    const isBad = wordsFor(reads[0]!) !== wordsFor(reads[1]!);
    return { text: `${id}’s reads ${isBad ? "disagree!" : "match"}`, isBad, isGood: !isBad };
  }
  const count = Number(rows["patients"]);
  const onCall = doctors.filter(({ id }) => rows[id] === "on").length;
  if (table === "ICU") return { text: "Intensive care", isBad: false };
  if (table === "on call") return { text: `${onCall} on call`, isBad: false };
  const note = admitted > MAX_BEDS ? ` (latest ${MAX_BEDS} shown)` : "";
  return { text: `${admitted} patients, ${count} dinners${note}`, isBad: admitted !== count };
}

/** Returns whether both transactions have ended, the last one with a commit, and neither caused an anomaly. */
export const isSettled = ({ table, steps, doctors }: Ward): boolean =>
  table !== "ICU" &&
  steps.at(-1)?.kind === "commit" &&
  steps.every(({ anomaly }) => !anomaly) &&
  doctors.every(({ outcome }) => outcome !== "running");

/** Returns whether the database's rows are wrong, or have ended up right. */
export function outcomeOf(facts: Ward): "bad" | "good" | undefined {
  if (facts.showsAll) return undefined;
  const isMiscounted = facts.table === "count" && facts.rows["patients"] !== facts.admitted;
  if (isMiscounted || isAbandoned(facts)) return "bad";
  return isSettled(facts) ? "good" : undefined;
}

/** Returns whether the latest patient has dinner because their doctor's transaction was aborted and retried. */
export const isFedByRetry = (facts: Ward): boolean =>
  facts.table === "count" &&
  outcomeOf(facts) === "good" &&
  facts.doctors.every(({ write }) => write !== null) &&
  facts.steps.some(({ by, kind }) => kind === "abort" && by === facts.steps.at(-1)!.by);

/** Draws a bed, seen from its foot. It's empty without a mood. */
function Bed({ patient, mood }: { readonly patient: number; readonly mood: Mood | null }) {
  return (
    <>
      <g stroke={EDGE} strokeWidth={1.8}>
        <path
          d="M-30 32 V-22 q0 -8 8 -8 H22 q8 0 8 8 V32 H26 V24 H-26 V32 Z"
          style={{ fill: SCENERY.metal }}
        />
        <rect x={-24} y={-22} width={48} height={28} rx={8} style={{ fill: WHITE }} />
      </g>
      {mood && (
        <At y={-11} scale={0.65}>
          <Patient number={patient} mood={mood} />
        </At>
      )}
      <rect
        x={-31}
        y={5}
        width={62}
        height={20}
        rx={5}
        stroke={EDGE}
        strokeWidth={1.8}
        style={{ fill: tint("blue", 0.3) }}
      />
    </>
  );
}

/** Draws a bowl of soup on a tray that lies across the bed. */
function Dinner() {
  return (
    <g stroke={EDGE} strokeWidth={1.6}>
      <path d="M-15 10 Q-14 24 0 24 Q14 24 15 10 Z" style={{ fill: WHITE }} />
      <path d="M5 9 L18 -1" strokeWidth={2.4} />
      <ellipse cy={10} rx={15} ry={4.5} style={{ fill: tint("orange", 0.75) }} />
      <rect x={-23} y={23} width={46} height={5} rx={2.5} style={{ fill: SCENERY.wood }} />
    </g>
  );
}

/** Draws a heart monitor on a stand. */
function Monitor({ isOn }: { readonly isOn: boolean }) {
  return (
    <g strokeWidth={2} style={{ stroke: EDGE }}>
      <path d="M0 4 V32 M-12 32 H12" />
      <rect
        x={-24}
        y={-28}
        width={48}
        height={32}
        rx={5}
        style={{ fill: isOn ? SURFACE : SCENERY.metal }}
      />
      {isOn && (
        <path
          d="M-19 -11 h10 l4 -11 l6 20 l4 -9 h14"
          style={{ fill: "none", stroke: color("good") }}
        />
      )}
    </g>
  );
}

/** Draws a dog biscuit in the shape of a bone. */
function Treat({ size }: { readonly size: number }) {
  return (
    <At scale={size / 32}>
      <path
        d="M-7 -3.5 H7 A4.5 4.5 0 1 1 13 0 A4.5 4.5 0 1 1 7 3.5 H-7 A4.5 4.5 0 1 1 -13 0 A4.5 4.5 0 1 1 -7 -3.5 Z"
        transform="rotate(-40)"
        strokeWidth={1.5}
        style={{ fill: tint("orange", 0.75), stroke: EDGE }}
      />
    </At>
  );
}

/** Draws the dog's face. When he's sad, his ears droop and he cries. */
function DogFace({ size, isSad }: { readonly size: number; readonly isSad: boolean }) {
  return (
    <At scale={size / 48}>
      <g strokeWidth={1.6} strokeLinecap="round" strokeLinejoin="round" style={{ stroke: DOG.ink }}>
        <circle r={20} style={{ fill: DOG.coat, stroke: EDGE }} />
        <ellipse cy={10} rx={11} ry={9} stroke="none" fill={DOG.muzzle} />
        <ellipse cy={4} rx={3.4} ry={2.2} fill={DOG.ink} />
        {[-1, 1].map((side) => (
          <g key={side} transform={`scale(${side} 1)`}>
            <path
              d={
                isSad ? "M13 -16 Q25 -12 24 12 Q17 18 16 2 Z" : "M9 -19 Q27 -23 26 0 Q19 5 15 -7 Z"
              }
              style={{ fill: DOG.ears, stroke: EDGE }}
            />
            <circle cx={8} cy={-4} r={2} fill={DOG.ink} />
            {isSad && <path d="M4 -12 L12 -8.5" />}
          </g>
        ))}
        {isSad ? (
          <path
            d="M-11 -1 q-5 8 0 8 q5 0 0 -8 Z"
            strokeWidth={0.8}
            style={{ fill: SCENERY.water }}
          />
        ) : (
          <path d="M-3 13 v3 a3 3 0 0 0 6 0 v-3" strokeWidth={1} fill={DOG.tongue} />
        )}
        <path d={isSad ? "M-6 15 Q0 8 6 15" : "M-7 9.5 Q0 16 7 9.5"} fill="none" />
      </g>
    </At>
  );
}

/** Draws the dog with the treats that he has really had. A ring marks each one that the list has wrong. */
function Dog({ facts, step }: { readonly facts: Ward; readonly step: number }) {
  const count = Number(facts.rows["patients"]);
  const isAlone = isAbandoned(facts);
  const treats = facts.table === "count" && !isAlone ? latestOf(facts) : [];
  return (
    <At x={-0.35 * step * treats.length}>
      <DogFace
        size={0.85 * step}
        isSad={isAlone || (facts.table === "count" && count > facts.admitted)}
      />
      {isAlone && (
        <Text x={0.6 * step} anchor="start" text="Awoooo!" size={0.3 * step + 3} hue="bad" />
      )}
      {treats.map((i, place) => (
        <At key={place} x={(place + 1.3) * 0.7 * step}>
          {i < facts.admitted && <Treat size={0.56 * step} />}
          {i >= Math.min(count, facts.admitted) && (
            <circle
              r={0.33 * step}
              strokeWidth={3}
              strokeDasharray="5 5"
              style={{ fill: "none", stroke: color("bad") }}
            />
          )}
        </At>
      ))}
    </At>
  );
}

/** Draws a row of beds, centered on its origin. */
export function Beds({
  facts,
  width,
  isStrip,
}: {
  readonly facts: Ward;
  readonly width: number;
  /** Whether the beds share a wide strip with the doctors. */
  readonly isStrip: boolean;
}) {
  const { table, rows, admitted } = facts;
  const count = Number(rows["patients"]);
  const patients = table === "ICU" ? [0, 1] : latestOf(facts);
  const { length } = patients;
  const step = Math.min(bedWidthIn(width), (width - 10) / length);
  if (useEnvironment().isForChild) return <Dog facts={facts} step={step} />;
  return patients.map((i, place) => {
    const name = table === "ICU" ? ["Kim", "Lee"][i]! : null;
    const isHungry = table === "count" && i >= count;
    const isThere = name ? Boolean(rows[name]) : i < admitted;
    const hasDinner = table === "count" && i < count;
    const isWronged =
      table === "count" ? isHungry || !isThere : table === "on call" && isAbandoned(facts);
    const isSpared = place === length - 1 && isFedByRetry(facts);
    const hue = isWronged ? "bad" : isSpared ? "good" : null;
    // A label is wider than a small bed, so it goes below the bed and ends at its right edge.
    const label = (y: number) =>
      ({
        ...(step > 70
          ? { y: y * step }
          : { x: step / 2, y: 0.5 * step + 4, anchor: "end" as const }),
        look: "solid",
        size: 13,
      }) as const;
    const hasLabel = step > 70 || (isStrip && place === length - 1);
    return (
      <At key={i} x={(place - (length - 1) / 2) * step}>
        <At scale={step / 76}>
          {hue && (
            <rect
              x={-35}
              y={-34}
              width={70}
              height={70}
              rx={10}
              strokeWidth={3}
              style={{ fill: tint(hue, 0.25), stroke: color(hue) }}
            />
          )}
          <Bed
            patient={patientIn(i, facts)}
            mood={!isThere ? null : isHungry || isAbandoned(facts) ? "sad" : "happy"}
          />
          {name && (
            <At x={place === 0 ? -66 : 66}>
              <Monitor isOn={isThere} />
            </At>
          )}
          {hasDinner && <Dinner />}
        </At>
        {hasLabel && isHungry && <Chip {...label(0.39)} text="hungry!" hue="bad" />}
        {hasLabel && isSpared && <Chip {...label(0.39)} text="yum!" hue="good" />}
        {hasLabel && hasDinner && !isThere && <Chip {...label(-0.18)} text="nobody!" hue="bad" />}
        {name && isThere && <Chip y={0.24 * step} text={name} size={13} />}
      </At>
    );
  });
}
