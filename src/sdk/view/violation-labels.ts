import type { ViolationLabels } from "./scenario-view.ts";

/** Adds the default labels for shared invariants to a scenario's own labels, which take precedence. */
export function withDefaultLabels(own: ViolationLabels | undefined): ViolationLabels {
  return { "clients-served": ["A client waited too long", "Someone waited too long!"], ...own };
}
