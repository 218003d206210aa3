/** The parts that a picture adds in the lab, where any node can be clicked and any link can be cut. */
import type { ComponentProps } from "react";
import { Chip, Clickable, useEnvironment } from "../../kit/index.ts";

type LabNodeProps = Omit<ComponentProps<typeof Clickable>, "subject"> & { readonly id: string };

/** Makes a node clickable only in the lab. */
export function LabNode({ id, ...area }: LabNodeProps) {
  return useEnvironment().isLab ? (
    <Clickable subject={{ type: "node", id }} {...area} />
  ) : (
    area.children
  );
}

/** Returns a few words about the partition or the cut links, or null if there are none or this isn't the lab. */
export function useCuts(servers: readonly string[], clients: readonly string[]): string | null {
  const { isCut, isLab } = useEnvironment();
  const isBroken = (a: string, b: string) => isCut(a, b) || isCut(b, a);
  const ids = [...servers, ...clients];
  const links = servers.flatMap((a, i) => ids.slice(i + 1).map((b) => [a, b] as const));
  const cut = links.filter(([a, b]) => isBroken(a, b));
  if (!isLab || cut.length === 0) return null;
  const far = ids.filter((id) => isBroken(ids[0]!, id));
  if (links.every(([a, b]) => isBroken(a, b) === (far.includes(a) !== far.includes(b))))
    return `Partition: ${ids.filter((id) => !far.includes(id)).join(", ")} | ${far.join(", ")}`;
  const names = cut.slice(0, 2).map((link) => link.join("–"));
  return `Cut: ${names.join(", ")}${cut.length > 2 ? `, and ${cut.length - 2} more` : ""}`;
}

/** Draws the words that `useCuts` returns. */
export function Cuts({ text, ...place }: { text: string | null; x: number; y: number }) {
  return text !== null && <Chip {...place} text={text} hue="bad" size={13} />;
}
