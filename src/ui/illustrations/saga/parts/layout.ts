/** Where the travelers, the agents, and the services stand, at each size of the agency. */
import type { Agency } from "../../../../protocols/saga/trip.ts";
import type { PictureProps } from "../../kit/index.ts";

export const DESK_HEIGHT = 50;
/** The road has a track for the steps and one for the compensations. */
export const ROAD = 50;

export function layoutOf({
  facts: { agents, stops, isLab },
  width,
  height,
  deciding,
}: PictureProps<Agency>) {
  const [isFull, isNarrow, isPair] = [height > 250, width < 500, agents.length > 1];
  const [left, right] = isFull || isNarrow ? [0, width] : [110, width - 170];
  const column = (right - left) / stops.length;
  const edge = isNarrow ? 30 : 60;
  const scale = Math.min(column / 175, isFull ? 1.15 : isNarrow ? 0.62 : 0.95);
  const isContest = isPair && !isLab;
  const margin = isFull ? (isNarrow ? 99 : 106) - (isContest ? 24 : 0) : isNarrow ? 47 : 50;
  const ground = height - margin;
  const desk = isNarrow ? (isPair ? 126 : 172) : isPair ? 266 : 360;
  return {
    isFull,
    isNarrow,
    isPair,
    /** Whether two travelers compete for a seat. That scene has no road, and only its agents are clickable. */
    isContest,
    hasRoad: isFull && !isContest && deciding === null,
    column,
    scale,
    ground,
    person: isNarrow ? 46 : 76,
    deskTop: isNarrow ? 56 : 78,
    deskWidth: isNarrow ? (isPair ? 108 : 116) : isPair ? 160 : 190,
    desks: [desk, width - desk],
    clients: [edge, width - edge],
    xOf: (step: number) => left + (step + 0.5) * column,
  };
}
