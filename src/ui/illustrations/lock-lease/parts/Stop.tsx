/** The bus stop as a strip, above a panel for the controls of an exercise. */
import type { Depot } from "../../../../protocols/lease-lock/depot.ts";
import { SURFACE, type PictureProps } from "../../kit/index.ts";
import depot from "../depot.tsx";

/** Returns the strip's height, which is where the panel begins. */
export const stripOf = (width: number): number => (width > 500 ? 200 : 170);

export function Stop(props: PictureProps<Depot>) {
  const { facts, width, height } = props;
  // The panel shows the lease, so the riders leave out their own stopwatches.
  const riders = facts.riders.map((rider) => ({ ...rider, countdown: null }));
  return (
    <>
      <rect width={width} height={height} rx={12} style={{ fill: SURFACE }} />
      <depot.Picture {...props} facts={{ ...facts, riders }} height={stripOf(width)} />
    </>
  );
}
