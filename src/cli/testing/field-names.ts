/**
 * Lists a JSON document's field names. For example, `{ a: 1, b: { c: 2, d: 3 } }` gives `a b{c d}`. For an array, it
 * lists the fields of all the elements.
 */
export function fieldNames(json: unknown): string {
  const values = new Map<string, unknown[]>();
  for (const item of [json].flat(2)) {
    if (typeof item !== "object" || item === null || Array.isArray(item)) continue;
    for (const [name, value] of Object.entries(item)) {
      if (!values.has(name)) values.set(name, []);
      values.get(name)!.push(value);
    }
  }
  return [...values]
    .map(([name, children]) => {
      const nested = fieldNames(children);
      return nested === "" ? name : `${name}{${nested}}`;
    })
    .join(" ");
}
