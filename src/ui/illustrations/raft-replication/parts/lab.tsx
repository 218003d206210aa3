/** Describes the cut links in the lab, where any link can be cut. */
import { Chip, useEnvironment } from "../../kit/index.ts";

/** Returns a few words about the partition or the cut links, or null if there are none or this isn't the lab. */
export function useCuts(servers: readonly string[], clients: readonly string[]): string | null {
  const { isCutEitherWay, isLab } = useEnvironment();
  const ids = [...servers, ...clients];
  const links = servers.flatMap((a, i) => ids.slice(i + 1).map((b) => [a, b] as const));
  const cut = links.filter(([a, b]) => isCutEitherWay(a, b));
  if (!isLab || cut.length === 0) return null;
  const far = ids.filter((id) => isCutEitherWay(ids[0]!, id));
  if (links.every(([a, b]) => isCutEitherWay(a, b) === (far.includes(a) !== far.includes(b))))
    return `Partition: ${ids.filter((id) => !far.includes(id)).join(", ")} | ${far.join(", ")}`;
  const names = cut.slice(0, 2).map((link) => link.join("–"));
  return `Cut: ${names.join(", ")}${cut.length > 2 ? `, and ${cut.length - 2} more` : ""}`;
}

/** Draws the words that `useCuts` returns. */
export function Cuts({ text, ...place }: { text: string | null; x: number; y: number }) {
  return text !== null && <Chip {...place} text={text} hue="bad" size={13} />;
}
