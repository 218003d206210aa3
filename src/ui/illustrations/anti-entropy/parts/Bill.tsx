/** The final challenge's stakes beside the tree: a truck with every row that was sent, and the address that Bob got. */
import type { Trees } from "../../../../protocols/anti-entropy/trees.ts";
import {
  At,
  Chip,
  color,
  EDGE,
  Explained,
  Person,
  SCENERY,
  SURFACE,
  Text,
  tint,
} from "../../kit/index.ts";

const PER_LAYER = 7;
const MAX_CRATES = 3 * PER_LAYER;

/** Draws a flatbed truck with one crate for each row, and the count under it. */
export function Bill({ rows, isWide }: { readonly rows: number; readonly isWide: boolean }) {
  return (
    <>
      <At scale={isWide ? 1 : 0.62}>
        <g strokeWidth={1.5} style={{ stroke: EDGE }}>
          <path d="M-72 0 H38 V-32 h20 l14 18 V8 H-72 Z" style={{ fill: color("blue") }} />
          <path d="M44 -27 h12 l10 13 H44 Z" style={{ fill: SURFACE }} />
          {[-50, 52].map((x) => (
            <circle key={x} cx={x} cy={10} r={8} strokeWidth={3} style={{ fill: SCENERY.metal }} />
          ))}
          {Array.from({ length: Math.min(rows, MAX_CRATES) }, (_, i) => (
            <Explained key={i} as="Crate: one row that a repair sent">
              <rect
                x={-70 + 15 * (i % PER_LAYER)}
                y={-15 * (1 + Math.floor(i / PER_LAYER))}
                width={15}
                height={15}
                rx={2}
                style={{ fill: tint("orange", 0.55), stroke: EDGE }}
              />
            </Explained>
          ))}
        </g>
      </At>
      <Text y={isWide ? 33 : 23} text={`Rows sent: ${rows}`} size={isWide ? 18 : 13} />
    </>
  );
}

/** Draws Bob, with the address that he got once he has asked for one. */
export function Lookup({ facts, isWide }: { readonly facts: Trees; readonly isWide: boolean }) {
  const { lookup, rows } = facts;
  const row = lookup && rows[lookup.row];
  const isRight = lookup?.city === row?.cities[0];
  const size = isWide ? 56 : 36;
  return (
    <>
      <Person id="c2" size={size} mood={!row ? "neutral" : isRight ? "happy" : "sad"} />
      {lookup && row ? (
        <Chip
          y={size / 2 + 25}
          text={`${row.name} is\n${lookup.city ? `in ${lookup.city}` : "gone"}`}
          hue={isRight ? "good" : "bad"}
          look="solid"
          size={isWide ? 15 : 13}
        />
      ) : (
        <Text y={size / 2 + 12} text="c2" size={13} />
      )}
    </>
  );
}
