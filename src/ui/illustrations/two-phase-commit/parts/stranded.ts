interface Faults {
  readonly shops: readonly { readonly id: string }[];
  readonly crashed?: readonly string[];
}

/** Returns whether the coordinator has crashed in this run, or more than one of the shops' links is cut. */
export function areShopsStranded(
  { shops, crashed = [] }: Faults,
  isCut: (a: string, b: string) => boolean,
): boolean {
  const ids = ["tm", ...shops.map(({ id }) => id)];
  const cuts = ids.flatMap((a, i) => ids.slice(i + 1).filter((b) => isCut(a, b)));
  return crashed.includes("tm") || cuts.length > 1;
}
