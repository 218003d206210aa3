import type { Design } from "../../sandbox/design/design.ts";

/**
 * Says in words what a change's first script line does to a design, such as “deleting Balancer.” It returns any other
 * change as it is.
 *
 * @param designs - The design before and after the change, because only one of them may have the component.
 */
export function describeEdit(change: string, designs: readonly (Design | undefined)[]): string {
  const [, verb, from, to] = /^(\w+) (\w+)(?:[ >](\w+))?/.exec(change) ?? [];
  const components = designs.flatMap((design) => design?.components ?? []);
  const [first, second] = [from, to].map((name) => {
    const component = components.find((one) => one.name === name);
    return component && (component.label ?? name);
  });
  if (first === undefined) return change;
  const wire = `the wire from ${first} to ${second}`;
  const words = new Map([
    ["add", `adding ${first}`],
    ["remove", `deleting ${first}`],
    ["place", `moving ${first}`],
    ["wire", `adding ${wire}`],
    ["unwire", `deleting ${wire}`],
    ["set", `a change to ${second === undefined ? first : wire}`],
  ]);
  return words.get(verb!) ?? change;
}
