/** The places to which the learner can carry their copy of Fay's row in the role-play. */
import type { Shop } from "../../../../protocols/anti-entropy/shop.ts";
import { At, Chip, Clickable, Emblem, useEnvironment } from "../../kit/index.ts";

/** Returns each choice that the role-play may offer, with the emblem of its place. */
export function choicesFor({ cargo, copies }: Shop) {
  const own = copies[1]?.value;
  return [
    { label: own ? `Send ${own} to A` : "Send the tombstone", emblem: "outbox-tray" },
    { label: `Take ${cargo?.value}`, emblem: "wastebasket" },
    { label: own ? `Just keep ${own}` : "Keep both", emblem: "file-cabinet" },
  ];
}

interface MergeProps {
  readonly facts: Shop;
  readonly width: number;
  /** The places stand on this line. */
  readonly ground: number;
}

export function Merge({ facts, width, ground }: MergeProps) {
  const { actionOn } = useEnvironment();
  const [pitch, height, size] = width > 500 ? [150, 124, 15] : [80, 104, 13];
  return choicesFor(facts).map(
    ({ label, emblem }, i) =>
      actionOn({ type: "choice", label }) && (
        <At key={emblem} x={width / 2 + (i - 1) * pitch} y={ground - 6}>
          <Clickable
            subject={{ type: "choice", label }}
            x={3 - pitch / 2}
            y={-height}
            width={pitch - 6}
            height={height}
          >
            <Emblem name={emblem} y={-0.3 * height} size={0.48 * height} />
            <Chip y={-0.77 * height} text={label} hue="blue" size={size} max={pitch - 14} />
          </Clickable>
        </At>
      ),
  );
}
