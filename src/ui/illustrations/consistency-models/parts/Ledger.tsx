import { At, Chip, FAINT, hueOf, Panel, Text, useEnvironment } from "../../kit/index.ts";

interface LedgerProps {
  readonly replicas: readonly string[];
  readonly applied: Readonly<Record<string, readonly string[]>>;
  readonly isWide: boolean;
}

/** Lists what two replicas have applied, side by side and in order. The origin is the top center. */
export function Ledger({ replicas, applied, isWide }: LedgerProps) {
  const { nodeOf, isForChild } = useEnvironment();
  const [column, pitch, size] = isWide ? [104, 34, 17] : [63, 25, 13];
  const rows = Math.max(3, ...replicas.map((id) => applied[id]?.length ?? 0));
  return (
    <>
      <Panel x={-column - 3} y={0} width={2 * column + 6} height={(rows + 1.9) * pitch} />
      <Text y={0.55 * pitch} text={isForChild ? "Done so far" : "Applied, in order"} size={size} />
      {replicas.map((id, side) => {
        const own = applied[id] ?? [];
        // The badge has the number of the last operation, if there is a sequencer.
        const last = Number(nodeOf(id)?.view.badge?.text.slice(1));
        return (
          <At key={id} x={(side - 0.5) * column}>
            <Text y={1.3 * pitch} text={`at ${id}`} hue="gray" size={size} />
            {Array.from({ length: rows }, (_, i) => {
              const [label, y] = [own[i], (i + 2.2) * pitch];
              if (label === undefined)
                return (
                  <path
                    key={i}
                    d={`M${-0.35 * column} ${y + 6} h${0.7 * column}`}
                    strokeWidth={2}
                    style={{ stroke: FAINT }}
                  />
                );
              const word = isForChild && label === "read" ? "asks" : label;
              return (
                <Chip
                  key={i}
                  y={y}
                  width={column - (isWide ? 14 : 5)}
                  size={size}
                  text={last ? `#${last - own.length + i + 1} ${word}` : word}
                  hue={label === "read" ? "blue" : hueOf(label)}
                  look={i === own.length - 1 ? "solid" : "soft"}
                />
              );
            })}
          </At>
        );
      })}
    </>
  );
}
