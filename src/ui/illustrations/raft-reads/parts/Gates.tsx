/** The places to which the learner can send Bob in the role-play. */
import { At, Clickable, Emblem, Panel, Text, useEnvironment } from "../../kit/index.ts";
import { Landmark } from "../../raft-replication/parts/Skyline.tsx";

const CITIES = ["Lima", "Paris", "Kyiv"];
/** The emblem of each choice that leaves Bob in the waiting area. */
const WAITS: Readonly<Record<string, string>> = {
  "Make him wait": "chair",
  "Wait for Kyiv": "chair",
  "Check with A or B": "raised-hand",
  "Step down": "person-shrugging",
};
const PLACES = [...CITIES, ...Object.keys(WAITS)];

export const BOBS_CHOICES = [...PLACES, "Send him to A"];

/** Returns the places that the current decision offers. */
export function useGates(): string[] {
  const { actionOn } = useEnvironment();
  return PLACES.filter((label) => actionOn({ type: "choice", label }));
}

/** Draws a row of gates in the window. */
export function Gates({
  labels,
  width,
  height,
}: {
  labels: readonly string[];
  width: number;
  height: number;
}) {
  const pitch = Math.min(190, width / labels.length);
  const area = { x: 7 - pitch / 2, y: 6, width: pitch - 14, height: height - 14 };
  const icon = { x: 0, y: 0.34 * height, size: 0.42 * height };
  return labels.map((label, i) => (
    <At key={label} x={width / 2 + (i - (labels.length - 1) / 2) * pitch}>
      <Panel {...area} />
      <Clickable subject={{ type: "choice", label }} {...area}>
        {CITIES.includes(label) ? (
          <Landmark city={label} {...icon} />
        ) : (
          <Emblem name={WAITS[label]!} {...icon} />
        )}
        <Text
          y={0.72 * height}
          text={CITIES.includes(label) ? `Gate to ${label}` : label}
          size={width > 500 ? 17 : 13}
        />
      </Clickable>
    </At>
  ));
}
