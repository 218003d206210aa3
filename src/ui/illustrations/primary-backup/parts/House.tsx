import { Crown, EDGE, FAINT, Head, SCENERY, Text, tint, useEnvironment } from "../../kit/index.ts";
import { Photo } from "./Photo.tsx";

interface HouseProps {
  readonly id: string;
  readonly isPrimary: boolean;
  readonly photo: string | undefined;
  /** The width of the building. */
  readonly size: number;
}

/** Draws a server's building, with its newest photo in the window. The origin is the middle of its base. */
export function House({ id, isPrimary, photo, size }: HouseProps) {
  const { isForChild } = useEnvironment();
  const [half, pane] = [0.48 * size, 0.68 * size];
  return (
    <>
      <path
        d={`M${-half} 0 V${-1.1 * size} L0 ${-1.42 * size} L${half} ${-1.1 * size} V0 Z`}
        strokeWidth={2}
        style={{ fill: tint(isPrimary ? "orange" : "blue", 0.45), stroke: EDGE }}
      />
      {isPrimary && <Crown y={-1.53 * size} size={0.5 * size} />}
      {isForChild ? (
        <Head id={id} y={-1.06 * size} size={0.42 * size} />
      ) : (
        <Text y={-1.05 * size} text={id} size={0.35 * size} weight={800} />
      )}
      {photo ? (
        <Photo y={-0.48 * size} photo={photo} size={pane} />
      ) : (
        <rect
          x={-pane / 2}
          y={-0.48 * size - pane / 2}
          width={pane}
          height={pane}
          rx={3}
          style={{ fill: SCENERY.paper, stroke: FAINT }}
        />
      )}
    </>
  );
}
