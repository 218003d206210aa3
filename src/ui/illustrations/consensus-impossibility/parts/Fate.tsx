/** This file draws how a trip turns out, in the part of a strip that its picture leaves free. */
import type { Outcome } from "../../../../protocols/consensus-impossibility/close-ups.ts";
import { At, Chip, Emblem, Person, useEnvironment } from "../../kit/index.ts";
import { Bridge, Cabin, nameOf, Tent } from "./Places.tsx";
import { Snowman } from "./Snowman.tsx";
import { weatherAfter } from "./weather.ts";

/** `free` is the size of the top left corner that's left for the rest of the picture. */
export const FATE_LAYOUTS = {
  wide: { free: [460, 190], hikers: [590, 118], person: 56, place: [552, 84], chip: [590, 168] },
  narrow: { free: [360, 112], hikers: [72, 143], person: 38, place: [174, 162], chip: [304, 142] },
} as const;

export function describeFate({ round, decision }: Outcome): string {
  return decision === null
    ? `In round ${round}, no one has decided.`
    : `The hikers decided on ${nameOf(decision)}.`;
}

export function Fate({ outcome, isWide }: { readonly outcome: Outcome; readonly isWide: boolean }) {
  const { hikers, round, decision } = outcome;
  const { isForChild } = useEnvironment();
  const { hikers: group, person, place, chip } = FATE_LAYOUTS[isWide ? "wide" : "narrow"];
  const isDecided = decision !== null;
  const isBuried = weatherAfter(outcome) === "stormy";
  const gap = isWide ? " " : "\n";
  return (
    <>
      <At x={place[0]} y={place[1]} scale={isWide ? 0.85 : 0.55}>
        {isDecided ? (
          <>
            {decision === 1 ? <Cabin /> : <Bridge />}
            <Emblem name="helicopter" x={104} y={-46} size={78} />
          </>
        ) : (
          <At x={isWide ? 45 : 20} y={-24}>
            <Tent />
          </At>
        )}
      </At>
      {hikers.map((id, i) => (
        <At key={id} x={group[0] + (i - 1) * 1.2 * person} y={group[1]}>
          <Person
            id={id}
            size={person}
            mood={isDecided ? "happy" : round > 1 ? "worried" : "neutral"}
          />
          {isBuried && <Snowman size={person} />}
        </At>
      ))}
      <Chip
        x={chip[0]}
        y={chip[1]}
        text={
          isDecided
            ? `${isForChild ? "Playing" : "Rescued"} at${gap}the ${nameOf(decision).toLowerCase()}`
            : `${isBuried ? "Still" : "Not"}${gap}${isBuried ? "stuck" : "decided"}`
        }
        hue={isDecided ? "good" : isBuried ? "bad" : "gray"}
        look={isDecided || isBuried ? "solid" : "soft"}
        size={isWide ? 16 : 13}
      />
    </>
  );
}
