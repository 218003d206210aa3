/** Compares scenes so that the canvas can skip redrawing when nothing has changed. */
import { sameTarget } from "./hits.ts";
import type { Scene } from "./scene.ts";

/** Returns whether two scenes would be drawn differently, ignoring their simulated times. */
export function differs(a: Scene, b: Scene): boolean {
  return (
    a.manifest !== b.manifest ||
    a.revision !== b.revision ||
    a.highlight !== b.highlight ||
    a.rings !== b.rings ||
    a.outlines !== b.outlines ||
    a.arrows !== b.arrows ||
    a.hashRing !== b.hashRing ||
    a.nameOf !== b.nameOf ||
    a.quiet !== b.quiet ||
    a.isHidden !== b.isHidden ||
    a.network !== b.network ||
    !sameList(a.dropped, b.dropped) ||
    a.trails !== b.trails ||
    a.busy !== b.busy ||
    a.showsAllLinks !== b.showsAllLinks ||
    a.tool !== b.tool ||
    a.overTcp !== b.overTcp ||
    a.playing !== b.playing ||
    a.scrubbing !== b.scrubbing ||
    a.speed !== b.speed ||
    a.dark !== b.dark ||
    a.reducedMotion !== b.reducedMotion ||
    a.presenter !== b.presenter ||
    a.insets?.top !== b.insets?.top ||
    a.insets?.bottom !== b.insets?.bottom ||
    !sameTarget(a.selected, b.selected) ||
    !sameTarget(a.pointed, b.pointed) ||
    !sameList(a.highlighted, b.highlighted) ||
    !sameMap(a.nodes, b.nodes) ||
    !sameMap(a.packets, b.packets)
  );
}

function sameList(a: readonly unknown[], b: readonly unknown[]): boolean {
  return a === b || (a.length === b.length && a.every((one, i) => one === b[i]));
}

function sameMap<K, V>(a: ReadonlyMap<K, V>, b: ReadonlyMap<K, V>): boolean {
  if (a === b) return true;
  if (a.size !== b.size) return false;
  for (const [key, value] of a) if (b.get(key) !== value) return false;
  return true;
}
