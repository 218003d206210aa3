import type { Crowd } from "../../../../protocols/epidemic/crowd.ts";
import { Chip, useEnvironment, type PictureProps } from "../../kit/index.ts";
import { placesOf } from "./places.ts";

/** Announces that the update has reached every working phone. */
export function AllKnow(props: PictureProps<Crowd>) {
  const { isForChild } = useEnvironment();
  const { cx, cy, iy } = placesOf(props);
  const { fans, view } = props.facts;
  const working = fans.filter(({ state }) => state !== "down").length;
  const who = working < fans.length ? "working phones" : "fans";
  return (
    <Chip
      x={cx}
      y={view === "source" ? cy + 0.55 * iy : cy}
      text={isForChild ? "The news got through!" : `All ${working} ${who} got the news`}
      hue="good"
      look="solid"
      size={props.width > 500 ? 22 : 13}
    />
  );
}
