/**
 * Routes requests by key where a diagram fans out to services that keep different data. A real gateway routes by path.
 * Taking turns instead would write a key to one database and read it from another.
 */
import { storesBehind } from "../design/data-sets.ts";
import { componentNamed, labelOf, type Design } from "../design/design.ts";
import { applyEdit } from "../design/edit.ts";
import { isProxy, isService, type Role } from "./roles.ts";

/** @param adjustable - The names of the components that may change. A setting that has a value never changes. */
export function routed(
  start: Design,
  adjustable: ReadonlySet<string>,
): { design: Design; notes: string[] } {
  const kindOf = (name: string): Role => {
    const { kind } = componentNamed(start, name)!;
    return kind === "region" ? "none" : kind;
  };
  const wiresFrom = (name: string) =>
    start.wires.filter(({ from, to }) => from === name && kindOf(to) !== "registry");

  let design = start;
  const notes: string[] = [];
  for (const component of start.components) {
    const { name, values } = component;
    const [kind, wires] = [kindOf(name), wiresFrom(name)];
    if (!adjustable.has(name) || !(kind === "users" || isProxy(kind)) || "algorithm" in values)
      continue;
    if (wires.some((wire) => "on" in wire.values || "pick" in wire.values)) continue;
    if (new Set(wires.map(({ to }) => storesBehind(start, to).join())).size < 2) continue;
    // The first wire's choice applies to all of a caller's wires, and only a wire to a service has one.
    const { to } = wires[0]!;
    if (kind !== "balancer" && !isService(kindOf(to))) continue;
    design = applyEdit(
      design,
      `set ${name}${kind === "balancer" ? ".algorithm" : `>${to}.pick`} hash`,
    );
    notes.push(
      `Requests from ${labelOf(component)} are routed by key, because the components behind it keep different data.`,
    );
  }
  return { design, notes };
}
