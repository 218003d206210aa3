import type { Lab } from "../../store/lab.ts";
import { actionsFor } from "../../store/menu-actions.ts";
import type { Target } from "../../store/target.ts";

/** Handles a click during an exercise. It performs the allowed action on the item, or opens a menu if several are allowed. */
export function pressWithTools(
  lab: Lab,
  tools: readonly string[],
  target: Target,
  at: { readonly x: number; readonly y: number },
): void {
  const { manifest } = lab.page.getState();
  if (!manifest) return;
  // Leave out the “reset” action, so that clicking a link doesn't undo a setting that the learner made beside the
  // canvas. Leave out “wipe,” so that restarting a node keeps its disk.
  const actions = actionsFor(target, lab.live.getState(), manifest).filter(
    ({ type, line }) =>
      type !== "reset" &&
      type !== "wipe" &&
      (type !== "send" || tools.includes("fire to")) &&
      (type !== "stall" || target.type === "link") &&
      tools.some((tool) => line.startsWith(tool.split(" ")[0]!)),
  );
  const [first, ...more] = actions;
  const offered = manifest.operations.filter(
    ({ f }) => tools.includes("client") || tools.includes(`client ${f}`),
  );
  const isClient =
    target.type === "node" &&
    manifest.nodes.some(({ id, kind }) => id === target.id && kind === "client");
  // If there is only one request to send, clicking a client sends it. Otherwise, the click picks the client in the form.
  if (!first && isClient && offered.length === 1 && offered[0]!.arguments.length === 0)
    void lab.interventions.tryIntervene(`client ${target.id} ${offered[0]!.f}`);
  else if (!first) lab.page.setState({ selected: target });
  // Clicking a link runs its first action without a menu, because that action applies to both directions.
  else if (more.length === 0 || target.type === "link")
    void lab.interventions.tryIntervene(first.line);
  else lab.selection.openMenu(target, at);
}
