/** This file measures the picture of the aligned logs. */
import type { Airport } from "../../../../protocols/multi-paxos/airport.ts";
import { useEnvironment, type PictureProps } from "../../kit/index.ts";
import { MOST_SERVERS } from "./Sizes.tsx";

/** Returns the edges of the picture's columns and rows. */
export function useLayout({ facts, width, height }: PictureProps<Airport>) {
  const { isForChild, isChallenge, isPlanning, dialFor, you } = useEnvironment();
  const [isWide, isCrowded] = [width > 500, isChallenge === true || facts.desks.length > 3];
  const hasCharts = !isCrowded;
  const hasRemarks = isWide && !isCrowded && !isForChild;
  const terminal = isWide ? 92 : 58;
  const server = isWide ? (hasRemarks ? 56 : 188) : isChallenge ? 118 : isCrowded ? 44 : 38;
  const serverWidth = isWide ? (isCrowded ? 118 : hasRemarks ? 92 : 82) : isCrowded ? 54 : 68;
  const [left, right] = [
    server + serverWidth + (hasRemarks ? 124 : 6),
    width - (hasCharts ? (isWide ? 122 : 84) : isChallenge ? 32 : 8),
  ];
  const hasFourth = facts.verdicts[3] !== null;
  const fewest = isChallenge ? 2 : 3;
  const slots =
    (isWide && (facts.isLab || you !== null)) || (hasFourth && !facts.isLab) ? 4 : fewest;
  // On a phone, the lab leaves out the oldest slot instead of squeezing in a fourth.
  const skipped = slots === 3 && hasFourth ? 1 : 0;
  const top = terminal + (isWide ? 36 : 44);
  const bottom = height - 26;
  // The picture keeps room for more servers only while the learner can add them.
  const rows = isPlanning && dialFor("set servers") ? MOST_SERVERS : facts.desks.length;
  const pitch = (bottom - top) / rows;
  const yOf = (row: number) => top + (row + 0.5) * pitch;
  return {
    isWide,
    isCrowded,
    hasCharts,
    hasRemarks,
    terminal,
    server,
    serverWidth,
    left,
    right,
    slots,
    skipped,
    first: facts.first + skipped,
    isLab: facts.isLab,
    isAboutGaps: facts.isAboutGaps === true,
    hasBallots: !facts.isAboutGaps && facts.desks.some(({ promised }) => promised > 0),
    top,
    bottom,
    pitch,
    yOf,
    span: (right - left) / slots,
  };
}
