import type { OpenBlock } from "../../../../protocols/nakamoto/town.ts";
import { Arrow, At, Chip, hueOf, Panel, Text } from "../../kit/index.ts";

interface OpenBlocksProps {
  readonly blocks: readonly OpenBlock[];
  readonly width: number;
  readonly height: number;
}

/** Draws what's inside two blocks, and the arrow from the newer one to the older one's hash. */
export function OpenBlocks({ blocks, width, height }: OpenBlocksProps) {
  const [side, row] = [Math.min(230, 0.41 * width), height / 6];
  const size = width > 500 ? 19 : 13;
  const leftOf = (i: number): number => width / 2 + (i === 0 ? -side - 0.07 * width : 0.07 * width);
  const hueOfBlock = ({ isValid, ink }: OpenBlock) => (isValid ? hueOf(ink) : "warning");
  const [older, newer] = blocks;
  const isLinked = older?.hash === newer?.previous;
  return (
    <g>
      {blocks.map((block, i) => {
        const hue = hueOfBlock(block);
        const fields = [
          ["previous", block.previous, i === 1 ? hueOf(older!.ink) : "gray"],
          ["reward", block.pays, block.isValid ? "gray" : "warning"],
          ["nonce", String(block.nonce), "gray"],
          ["hash", block.hash, hue],
        ] as const;
        return (
          <At key={block.height} x={leftOf(i)}>
            <Panel x={0} y={0.4 * row} width={side} height={5.3 * row} hue={hue} />
            <Chip
              x={side / 2}
              y={row}
              text={`Block ${block.height}${block.isValid ? "" : ": invalid"}`}
              hue={hue}
              look="solid"
              size={size}
            />
            {fields.map(([label, text, ink], k) => (
              <At key={label} y={(k + 2) * row}>
                <Text x={0.06 * side} text={label} anchor="start" size={size} />
                <Chip
                  x={0.72 * side}
                  {...{ text, size }}
                  hue={ink}
                  look={ink === "gray" ? "soft" : "solid"}
                  width={0.44 * side}
                />
              </At>
            ))}
          </At>
        );
      })}
      {older && newer && (
        <Arrow
          from={[leftOf(1), 2 * row]}
          to={[leftOf(0) + side, 5 * row]}
          hue={hueOfBlock(older)}
          width={4}
          isDashed={!isLinked}
          label={isLinked ? "same" : "not\nequal"}
        />
      )}
    </g>
  );
}
