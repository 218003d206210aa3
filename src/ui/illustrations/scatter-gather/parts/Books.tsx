/** A response is a row of books, each with a hit's score and its shard's color. */
import { At, color, FAINT, SCENERY, Text, tint } from "../../kit/index.ts";
import { shardHue } from "./props.tsx";

type Hits = readonly { readonly shard: number; readonly score: number | string }[];

interface BooksProps {
  readonly hits: Hits;
  /** The hits that the root chose, once it has merged the responses. */
  readonly kept?: Hits | null;
  readonly isLarge: boolean;
}

/** Draws up to three books around the origin. After the merge, the chosen ones stand out, and the rest turn gray. */
export function Books({ hits, kept = null, isLarge }: BooksProps) {
  const book = isLarge ? 28 : 20;
  return hits.map(({ shard, score }, i) => {
    const isKept = kept?.some((hit) => hit.shard === shard && hit.score === score) ?? false;
    const isDropped = kept !== null && !isKept;
    const hue = shardHue(shard);
    return (
      <At
        key={i}
        x={(i - 1) * book - (isKept && isLarge ? 5 : 0)}
        y={isKept ? -0.3 * book : 0}
        scale={isKept && isLarge ? 1.3 : 1}
      >
        <rect
          x={1 - book / 2}
          y={-0.65 * book}
          width={book - 2}
          height={1.3 * book}
          rx={3}
          strokeWidth={isLarge && !isDropped ? 2.5 : 1.5}
          style={{
            fill: isKept ? tint(hue, 0.35) : SCENERY.paper,
            stroke: isDropped ? FAINT : color(hue),
          }}
        />
        <Text text={String(score)} size={isLarge ? 15 : 13} hue={isDropped ? "gray" : undefined} />
      </At>
    );
  });
}
