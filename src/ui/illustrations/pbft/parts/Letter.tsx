/** A letter on its way across the town square. */
import {
  along,
  At,
  Chip,
  Clickable,
  color,
  Envelope,
  Explained,
  Mark,
  SURFACE,
  type Point,
  type Traveler,
} from "../../kit/index.ts";
import { hueOfLetter } from "./letters.ts";

/** A label stays this far from the sides, clear of the banks. */
const LABEL_INSET = 252;

export const clearOfBanks = (x: number, width: number): number =>
  Math.max(LABEL_INSET, Math.min(width - LABEL_INSET, x));

export const linesOf = (label: string): string[] => label.split(/ (?=#|anything)/);

export function Letter({
  message,
  from,
  to,
  hasLabel,
  isRefused,
  isLie,
  fraction,
  bend,
  width,
}: {
  readonly width: number;
  readonly message: Traveler;
  readonly from: Point;
  readonly to: Point;
  readonly hasLabel: boolean;
  readonly isRefused: boolean;
  readonly isLie: boolean;
  /** How far along its arrow the letter is. */
  readonly fraction: number;
  readonly bend: number;
}) {
  const { id, label, fate } = message;
  const hue = hueOfLetter(message);
  const [x, y] = along(from, to, fraction, bend);
  const reach = hasLabel ? 46 : 17;
  return (
    <At x={hasLabel && fate !== "lost" ? clearOfBanks(x, width) : x} y={y}>
      <Clickable subject={{ type: "message", id }} x={-reach} y={-18} width={2 * reach} height={36}>
        {fate === "lost" ? (
          <Mark kind="cross" />
        ) : hasLabel ? (
          <Chip
            text={linesOf(label).join("\n")}
            hue={hue}
            look={isRefused ? "open" : "solid"}
            size={13}
          />
        ) : (
          <Envelope hue={hue} size={24} />
        )}
        {isLie && hasLabel && <Chip y={24} text="a lie" hue="bad" size={13} />}
        {isRefused && (
          <Explained
            as="Mismatch: this message doesn’t count"
            forChild="No match: this one doesn’t count"
          >
            <At
              x={hasLabel ? 32 : 13}
              y={hasLabel ? (label.includes(" #") ? -28 : -20) : -9}
              scale={hasLabel ? 1.1 : 0.75}
            >
              <circle r={10} strokeWidth={1.5} style={{ fill: color("gray"), stroke: SURFACE }} />
              <path
                d="M-5 -2.5 h10 M-5 2.5 h10 M2.5 -6 L-2.5 6"
                strokeWidth={1.8}
                style={{ stroke: SURFACE }}
              />
            </At>
          </Explained>
        )}
      </Clickable>
    </At>
  );
}
