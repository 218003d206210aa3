import { At, color, Explained, shade, SURFACE, Text, tint, type Hue } from "../../kit/index.ts";

interface ListingProps {
  readonly x?: number;
  readonly y?: number;
  readonly size: number;
  readonly hue: Hue;
  /** The file's number. Without one, the page shows a few lines. */
  readonly number?: number | undefined;
}

/** Draws a DHT's listing as a page, so that no one mistakes its number for a peer's. */
export function Listing({ x = 0, y = 0, size, hue, number }: ListingProps) {
  const isBlank = number === undefined;
  return (
    <Explained as={!isBlank && "Listing: who has the file with this number"}>
      <At x={x} y={y}>
        <g transform={`scale(${size / 30})`} strokeWidth={1.5}>
          <path
            d="M-13 -15 H6 L13 -8 V15 H-13 Z M6 -15 V-8 H13"
            style={{ fill: isBlank ? SURFACE : tint(hue, 0.3), stroke: shade(hue) }}
          />
          {isBlank && <path d="M-7 -3 h14 m-14 6 h14 m-14 6 h9" style={{ stroke: color(hue) }} />}
        </g>
        {!isBlank && <Text y={size / 12} text={`${number}`} size={Math.max(13, size / 2)} />}
      </At>
    </Explained>
  );
}
