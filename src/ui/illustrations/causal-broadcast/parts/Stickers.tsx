/** A timestamp for a child, which has a face for each card that comes before this one. */
import type { Line } from "../../../../protocols/causal-broadcast/phones.ts";
import { Explained, Head } from "../../kit/index.ts";

/** A card has room for this many stickers, which is all that the story needs. */
const MAX_STICKERS = 2;

/** Returns the senders of the earlier cards, or nothing if they don't fit. */
export function stickersOn({ sender, vector }: Line): string[] {
  const faces = Object.entries(vector).flatMap(([id, count]) =>
    Array.from({ length: Math.min(MAX_STICKERS + 1, id === sender ? count - 1 : count) }, () => id),
  );
  return faces.length > MAX_STICKERS ? [] : faces;
}

export function Stickers({
  faces,
  size,
}: {
  readonly faces: readonly string[];
  readonly size: number;
}) {
  return faces.map((id, i) => (
    <Explained key={i} as={false} forChild="Sticker: a card from this friend comes first">
      <Head id={id} mood="happy" x={(i - (faces.length - 1) / 2) * (size + 3)} size={size} />
    </Explained>
  ));
}
