/** What each patient looks like, from the waiting area to the bed. */
import type { Ward } from "../../../../protocols/isolation/ward.ts";
import { At, EDGE, Head, Person, SURFACE, tint, type Mood } from "../../kit/index.ts";

/** The kit has this many looks besides the doctors' two. */
const LOOKS = 6;
/** The ward starts with this many patients. The next number is Ann's new patient, and the one after it is Bob's. */
const RESIDENTS = 5;

/** Returns the number of the patient in a bed. The first two newcomers trade beds if Bob commits first. */
export function patientIn(bed: number, { firstToAdmit, doctors }: Ward): number {
  if (firstToAdmit !== doctors[1]?.id) return bed;
  return bed === RESIDENTS ? bed + 1 : bed === RESIDENTS + 1 ? bed - 1 : bed;
}

/** Draws a patient's head, or their shoulders too. Nightcaps tell the patients apart once the looks run out. */
export function Patient({
  number,
  mood,
  isStanding = false,
}: {
  readonly number: number;
  readonly mood: Mood;
  readonly isStanding?: boolean;
}) {
  const look = 2 + (number % LOOKS);
  return (
    <>
      {isStanding ? (
        <Person look={look} mood={mood} shirt="gray" size={80} />
      ) : (
        <Head look={look} mood={mood} size={46} />
      )}
      {Math.floor(number / LOOKS) % 2 === 1 && (
        <At y={isStanding ? -18 : 0}>
          <g strokeWidth={2} style={{ stroke: EDGE, fill: SURFACE }}>
            <path
              d="M-23 -12 Q-18 -34 6 -32 Q26 -30 33 -14 L20 -19 L23 -12 Z"
              style={{ fill: tint("blue", 0.75) }}
            />
            <rect x={-25} y={-16} width={50} height={8} rx={4} />
            <circle cx={33} cy={-11} r={5} />
          </g>
        </At>
      )}
    </>
  );
}
