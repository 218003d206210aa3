import type { Site } from "../../../../protocols/multi-leader/illustrations.ts";
import { color, Emblem, Panel, Text } from "../../kit/index.ts";
import { EMBLEMS } from "./Card.tsx";

/** Draws the snack that a leader's own latest write added or removed, in the place of a plane ticket. */
export function Edit({ site: { id, got } }: { readonly site: Site }) {
  const index = got.findLastIndex(({ by }) => by === id);
  const itemsAt = (i: number) => got[i]?.value.split("+") ?? [];
  const [before, after] = [itemsAt(index - 1), itemsAt(index)];
  const removed = before.find((item) => !after.includes(item));
  const added = after.filter((item) => !before.includes(item));
  const item = removed ?? (added.length === 1 ? added[0] : undefined);
  if (item === undefined) return null;
  return (
    <>
      <Panel x={-36} y={-26} width={72} height={62} />
      <Text y={-14} text={removed ? "removed" : "added"} size={13} />
      <Emblem name={EMBLEMS[item] ?? "shopping-bags"} y={13} size={32} />
      {removed && <path d="M-17 -2 L17 29" strokeWidth={3} style={{ stroke: color("ink") }} />}
    </>
  );
}
