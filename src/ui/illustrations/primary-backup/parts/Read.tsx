import { Arrow, Chip, Panel, Person, Text } from "../../kit/index.ts";
import { Photo } from "./Photo.tsx";

interface ReadProps {
  readonly photo: string;
  readonly isStale: boolean;
  /** The width of the space to the left of the album, and the height of a phone. */
  readonly width: number;
  readonly size: number;
}

/** Draws what Bob would get if he read from the backup on this row. */
export function Read({ photo, isStale, width, size }: ReadProps) {
  const isWide = size > 90;
  const [right, x] = [width - (isWide ? 50 : 22), width - (isWide ? 100 : 52)];
  return (
    <>
      <Panel x={12} y={-size / 2 - 4} width={right - 12} height={size + 8} isDashed />
      <Person
        id="c2"
        x={isWide ? 76 : 44}
        y={-0.14 * size}
        size={0.6 * size}
        mood={isStale ? "worried" : "happy"}
      />
      <Text
        x={isWide ? 76 : 46}
        y={0.33 * size}
        text={isWide ? "c2 would see" : "c2 gets"}
        size={isWide ? 16 : 13}
      />
      <Photo x={x} y={-0.12 * size} photo={photo} size={0.64 * size} />
      <Chip
        x={x}
        y={0.37 * size}
        text={isStale ? "stale" : "fresh"}
        hue={isStale ? "warning" : "good"}
        look="solid"
        size={isWide ? 16 : 13}
      />
      <Arrow from={[width - 4, 0]} to={[right + 3, 0]} hue="blue" isDashed />
    </>
  );
}
