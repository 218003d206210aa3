import type { Server } from "../../../../lessons/raft-election/pictures.ts";
import { At, Panel, Text } from "../../kit/index.ts";

const MAX_TERMS = 5;

function resultOf(term: number, servers: readonly Server[]) {
  const leader = servers.find((server) => server.role === "leader" && server.term === term);
  if (leader) return { text: `${leader.id} won`, hue: "good" } as const;
  // Every winner adds an entry to its log.
  if (servers.some(({ log }) => log.some((entry) => entry.term === term)))
    return { text: "over", hue: "gray" } as const;
  const isTie =
    servers.some((server) => server.term > term) ||
    servers.every((server) => server.term === term && server.vote === server.id);
  return isTie ? ({ text: "tie", hue: "bad" } as const) : ({ text: "…", hue: "gray" } as const);
}

interface ResultsProps {
  readonly servers: readonly Server[];
  readonly height: number;
  readonly size: number;
}

/** Lists how the latest terms' elections ended, centered on the origin. */
export function Results({ servers, height, size }: ResultsProps) {
  const latest = Math.max(...servers.map(({ term }) => term));
  const length = Math.min(MAX_TERMS, latest);
  const pitch = (height - 16) / (MAX_TERMS + 1);
  return (
    <At y={-height / 2}>
      <Panel x={-3.9 * size} y={3} width={7.8 * size} height={height - 6} hue="gray" />
      <Text y={8 + pitch / 2} text="Elections" size={size} />
      {Array.from({ length }, (_, i) => {
        const term = latest - length + i + 1;
        const { text, hue } = resultOf(term, servers);
        return (
          <Text
            key={term}
            y={8 + (i + 1.5) * pitch}
            text={`term ${term}: ${text}`}
            hue={hue}
            size={size}
          />
        );
      })}
    </At>
  );
}
