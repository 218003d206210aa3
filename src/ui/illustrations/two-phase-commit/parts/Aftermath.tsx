/** The remarks on the road after a crash, while the coordinator is running. */
import type { Street } from "../../../../protocols/two-phase-commit/street.ts";
import { Bubble, type PictureProps } from "../../kit/index.ts";
import { Guest } from "./Guests.tsx";
import { layoutOf } from "./layout.ts";
import { remarkOf } from "./remark.ts";

const RELIEFS = ["Finally!", "Oven off!", "Pack up, guys!"];

export function Aftermath({ facts, width, height, messages }: PictureProps<Street>) {
  const { columns, top, shopHeight, isNarrow } = layoutOf(width, height);
  const remark = remarkOf(facts);
  if (remark === null) return null;
  const below = { y: top + shopHeight + 6, side: "below", size: isNarrow ? 13 : 20 } as const;
  if (remark.kind === "relief")
    return columns.map((x, i) => <Bubble key={x} {...below} x={x} text={RELIEFS[i]!} />);
  const x = columns[remark.shop]!;
  if (remark.kind === "closed") {
    const side = remark.shop === 0 ? "right" : "left";
    return (
      <>
        <Guest index={2} x={x} bottom={height} size={isNarrow ? 38 : 50} mood="worried" />
        <Bubble
          x={x + (side === "right" ? 30 : -30)}
          y={height - (isNarrow ? 22 : 29)}
          side={side}
          text="But you promised!"
          size={below.size}
        />
      </>
    );
  }
  const isAsking = messages.some(({ label, progress }) => label === "decision?" && progress > 0.2);
  return (
    <Bubble
      {...below}
      x={x}
      shift={(1 - remark.shop) * (isNarrow ? 70 : 100)}
      text={
        isAsking ? "Sorry, I blacked out. Is the party on?" : "I said yes… but did everyone else?"
      }
      hue="warning"
    />
  );
}
