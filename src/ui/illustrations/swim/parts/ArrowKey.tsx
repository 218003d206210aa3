/** The key to the pool's arrows, for when there are too many to label one by one. */
import type { Hop } from "../../../../protocols/swim/table.ts";
import { Arrow, Panel, Text } from "../../kit/index.ts";
import { ARROW_HUES } from "./hues.ts";

/** Draws a sample arrow around the origin, with what each arrow's sender does to its receiver. */
export function ArrowKey({ hops }: { readonly hops: readonly Hop[] }) {
  const arrows = hops.filter(({ from, to }) => from !== to);
  const kind = arrows[0]?.kind;
  if (!kind || arrows.length <= 2) return null;
  return (
    <>
      <Panel x={-32} y={-22} width={64} height={50} />
      <Arrow from={[-22, -7]} to={[22, -7]} hue={ARROW_HUES[kind]} width={3} />
      <Text y={13} text={kind === "host" ? "follows" : "tells"} />
    </>
  );
}
