import { along, type Point } from "../../kit/index.ts";

/** The places along a lost message's path where its cross can go, in order of preference. */
const SHARES = [0.5, 0.45, 0.55, 0.4, 0.35, 0.3, 0.25, 0.2, 0.15, 0.6, 0.7, 0.8];

/** Returns how far a lost message gets: halfway, unless a banner between two heights would cover its cross. */
export function lossShare(
  { from, to, bend }: { readonly from: Point; readonly to: Point; readonly bend: number },
  banner: readonly [top: number, bottom: number] | null,
): number {
  const isClear = (share: number) => {
    const [, y] = along(from, to, share, bend);
    return banner === null || y < banner[0] || y > banner[1];
  };
  return SHARES.find(isClear) ?? 0.1;
}
