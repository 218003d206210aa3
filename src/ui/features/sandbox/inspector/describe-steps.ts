import {
  componentNamed,
  labelOf,
  settingsOf,
  type Component,
  type Design,
} from "../../../../sandbox/design/design.ts";
import { isBroker } from "../../../../sandbox/design/kinds.ts";
import { resolve } from "../../../../sandbox/design/settings.ts";
import { stepsFor } from "../../../../sandbox/design/steps.ts";
import { wireDefaults } from "../../../../sandbox/design/wires.ts";

/** Returns what a service or a worker does with a request, as one sentence for each step. */
export function describeSteps(
  design: Design,
  service: Component,
  request: "read" | "write",
): string[] {
  const callees = design.wires
    .filter(({ from }) => from === service.name)
    .map(({ to, values }) => {
      const callee = componentNamed(design, to)!;
      const { on, share } = resolve(wireDefaults(service.kind, callee.kind), values);
      const label = labelOf(callee) + (share < 1 ? ` (${values["share"]} of the time)` : "");
      return { kind: callee.kind, on, label };
    });
  const steps = stepsFor(request, callees, settingsOf(service, "service").calls === "parallel");
  const sentences = steps.map((step, i) => {
    const called = step.callees.map((index) => callees[index]!);
    const names = called.map(({ label }) => label).join(" and ");
    const isMiss = steps.some((other, j) => other.type === "lookup" && j < i && i < other.onHit);
    const action = {
      lookup: `looks in ${names}`,
      fill: `fills ${names}`,
      invalidate: `invalidates the key in ${names}`,
      store: request === "read" ? `reads from ${names}` : `writes to ${names}`,
      call: isBroker(called[0]!.kind)
        ? `publishes to ${names}`
        : `calls ${names}${called.length > 1 ? " in parallel" : ""}`,
    }[step.type];
    return isMiss ? `On a miss, ${action}.` : `${action[0]!.toUpperCase()}${action.slice(1)}.`;
  });
  return ["Does its own work.", ...sentences];
}
