/** A response is a row of books, each with a hit's score and its shard's color. */
import { At, color, SCENERY, Text } from "../../kit/index.ts";
import { shardHue } from "./props.tsx";

interface BooksProps {
  readonly hits: readonly { readonly shard: number; readonly score: number | string }[];
  readonly isLarge: boolean;
}

/** Draws up to three books around the origin. */
export function Books({ hits, isLarge }: BooksProps) {
  const book = isLarge ? 28 : 20;
  return hits.map(({ shard, score }, i) => (
    <At key={i} x={(i - 1) * book}>
      <rect
        x={1 - book / 2}
        y={-0.65 * book}
        width={book - 2}
        height={1.3 * book}
        rx={3}
        strokeWidth={isLarge ? 2.5 : 1.5}
        style={{ fill: SCENERY.paper, stroke: color(shardHue(shard)) }}
      />
      <Text text={String(score)} size={isLarge ? 15 : 13} />
    </At>
  ));
}
