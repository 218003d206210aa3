/** A small piece of the street, for pictures that compare several cases. */
import type { Shop } from "../../../../protocols/two-phase-commit/street.ts";
import { At, SCENERY, Scenery } from "../../kit/index.ts";
import { Storefront } from "./Storefront.tsx";

const NAMES = ["Hall", "Bakery", "Band"];

interface Size {
  readonly width: number;
  readonly height: number;
}

/** Draws the sky, the grass, and a sidewalk that starts at `ground`. */
export function Backdrop({ width, height, ground }: Size & { readonly ground: number }) {
  return (
    <>
      <Scenery width={width} height={height} rx={12} fill={SCENERY.sky} />
      <Scenery
        y={ground - 20}
        width={width}
        height={height - ground + 20}
        rx={12}
        fill={SCENERY.sand}
      />
      <path
        d={`M0 ${ground} v-34 q${width / 4} -16 ${width / 2} 0 t${width / 2} 0 v34 Z`}
        style={{ fill: SCENERY.grass }}
      />
    </>
  );
}

interface PosedShopProps extends Size {
  readonly index: number;
  readonly x: number;
  readonly ground: number;
  readonly state: Shop["state"];
  readonly record?: string;
  readonly isMissing?: boolean;
}

/** Draws a shop in a given state, whatever its node is doing in the run. */
export function PosedShop({
  x,
  ground,
  state,
  record,
  isMissing = false,
  ...props
}: PosedShopProps) {
  const isLocked = state !== "committed" && state !== "aborted";
  const shop: Shop = {
    id: NAMES[props.index]!,
    state,
    tx: 1,
    lock: isLocked ? "Mon" : null,
    locks: Number(isLocked),
    record: record ?? null,
    isDown: false,
    isMissing,
  };
  return (
    <At x={x} y={ground - props.height}>
      <Storefront
        {...props}
        shop={shop}
        time={0}
        isPlain={!record}
        isHidden={false}
        isLab={false}
      />
    </At>
  );
}
