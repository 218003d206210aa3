import type { LucideIcon } from "lucide-react";

/** Marks a link in an illustration with the icon of what a click does to it. */
export function Badge({ icon: Icon }: { readonly icon: LucideIcon }) {
  return (
    <>
      <circle r={13.5} strokeWidth={2} style={{ fill: "var(--act)", stroke: "var(--raised)" }} />
      <Icon x={-7.5} y={-7.5} size={15} strokeWidth={2.5} color="var(--raised)" />
    </>
  );
}
