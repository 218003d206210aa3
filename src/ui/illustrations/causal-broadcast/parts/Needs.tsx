/** The messages that open a gate, as slots that fill in when the phone delivers them. */
import { At, Chip, Explained, Head, Mark, Text } from "../../kit/index.ts";
import type { Verdict } from "./checkpoint.ts";
import { hueFor } from "./Messages.tsx";

/** A road has room for this many slots. */
const MAX_SLOTS = 2;

export function Needs({
  verdict: { isShut, from, needs },
  isLarge,
}: {
  readonly verdict: Verdict;
  readonly isLarge: boolean;
}) {
  const slots = needs.slice(-MAX_SLOTS);
  if (slots.length === 0) return null;
  const step = isLarge ? 46 : 36;
  const xOf = (i: number) => (i - (slots.length - 1) / 2) * step + (isLarge ? 20 : 0);
  return (
    <>
      <Text
        y={isLarge ? -22 : -14}
        text={
          isLarge
            ? `${isShut ? "Needs" : "Got"} ${from}’s`
            : `${isShut ? "Needs" : "Got"}\n${from}’s`
        }
        size={isLarge ? 18 : 13}
        hue={isShut ? "bad" : "good"}
      />
      {isLarge && <Head id={from} mood="neutral" x={xOf(0) - 43} y={14} size={32} />}
      {slots.map(({ number, isSeen }, i) => (
        <At key={number} x={xOf(i)} y={isLarge ? 14 : 16}>
          <Explained as="Cause: a message that must come first, dashed until it’s delivered">
            <Chip
              text={`#${number}`}
              hue={hueFor(from)}
              look={isSeen ? "solid" : "open"}
              size={isLarge ? 20 : 13}
            />
          </Explained>
          {isSeen && isLarge && <Mark kind="check" x={17} y={18} size={16} />}
        </At>
      ))}
    </>
  );
}
