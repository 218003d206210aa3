/** Connects a design's canvas to the page. It loads when the first design opens. */
import {
  componentNamed,
  componentOfNode,
  labelOf,
  nodesOf,
  regionOf,
  type Design,
} from "../../sandbox/design/design.ts";
import { nodeLabel } from "../../sandbox/design/names.ts";
import { DesignCanvas } from "../canvas/design/design-canvas.ts";
import { canCall } from "../canvas/design/parts.ts";
import type { CanvasHandlers, Scene, Target } from "../canvas/scene.ts";
import { getDesigns } from "../store/designs.ts";
import type { Lab } from "../store/lab.ts";
import { actionsFor } from "../store/menu-actions.ts";
import type { Run } from "../store/run.ts";
import type { DesignPart } from "../store/slices/sandbox.ts";
import type { MenuItem } from "../store/slices/selection.ts";
import { getTraces } from "../store/traces.ts";
import { isTyping } from "./keyboard.ts";

export type ShownDesign = ReturnType<typeof showDesign>;

/** @param isMain - Whether the canvas shows the run that the user acts on, instead of one that it's compared with. */
export function showDesign(lab: Lab, isMain: boolean, handlers: CanvasHandlers) {
  const { page } = lab;
  const designs = getDesigns(lab);
  const remove = async (part: DesignPart) => (await designs.remove(part)) === null;
  const drawing = new DesignCanvas({
    select: (part) => lab.sandbox.selectPart(part),
    edit: async (lines) => (await designs.edit(lines)) === null,
    remove,
  });
  const canEdit = (): boolean => {
    const { route, embed, presenter, manifest } = page.getState();
    return isMain && route.type === "lesson" && embed === null && !presenter && !!manifest?.design;
  };
  const isBuilding = (): boolean => canEdit() && page.getState().sandboxMode === "build";

  const stop = new AbortController();
  const onEscape = (event: KeyboardEvent): void => {
    // The page's own shortcut would also clear the selection.
    if (event.key === "Escape" && drawing.editor.cancel()) event.preventDefault();
  };
  const onDelete = ({ key, target, defaultPrevented, repeat }: KeyboardEvent): void => {
    if ((key !== "Delete" && key !== "Backspace") || defaultPrevented || repeat) return;
    if (!isBuilding() || isTyping(target) || document.querySelector("dialog[open], [role=menu]"))
      return;
    const { selectedPart } = page.getState();
    if (selectedPart) void remove(selectedPart);
  };
  window.addEventListener("keydown", onEscape, { signal: stop.signal, capture: true });
  window.addEventListener("keydown", onDelete, { signal: stop.signal });
  const placeAt = (x: number, y: number) => drawing.placeAt(x, y);
  if (isMain) page.setState({ placeAt });

  function edits(part: DesignPart): MenuItem[] {
    const { design } = page.getState().manifest!;
    const component = part.type === "component" ? componentNamed(design!, part.name) : undefined;
    const inBuild = (run: () => void) => (): void => {
      lab.sandbox.setMode("build");
      // The menu gives the focus back when it closes, so the canvas has to take it after that.
      setTimeout(run);
    };
    const wire = (name: string): MenuItem => ({
      type: "wire",
      label: "Wire to…",
      run: inBuild(() => drawing.editor.startWire(name)),
    });
    return [
      { type: "configure", label: "Configure", run: inBuild(() => lab.sandbox.selectPart(part)) },
      ...(component && canCall(component.kind) ? [wire(component.name)] : []),
      {
        type: "drop",
        label: `Delete ${component ? labelOf(component) : "wire"}`,
        run: () => void remove(part),
      },
    ];
  }

  function faults(target: Target): MenuItem[] {
    const run = lab.live.getState();
    const manifest = page.getState().manifest!;
    const actions = actionsFor(target, run, manifest).filter(({ type }) => type !== "fire");
    // A rack or a region has no node of its own, but a partition can name it.
    if (target.type === "node" && !run.nodes.has(target.id)) {
      const { components } = manifest.design!;
      const inside = ({ id }: { readonly id: string }) => belongsTo(components, target.id, id);
      const [own, others] = [
        manifest.nodes.filter(inside),
        manifest.nodes.filter((n) => !inside(n)),
      ];
      const ids = (nodes: typeof own) => nodes.map(({ id }) => id).join(" ");
      if (own.length > 0 && others.length > 0)
        actions.push({
          type: "isolate",
          label: "Isolate",
          line: `partition ${ids(own)} | ${ids(others)}`,
        });
    }
    return actions.map(({ line, label, ...action }) => ({
      ...action,
      label: named(label, target),
      run: () => handlers.act(drawing.complete(line)),
    }));
  }

  /** Offers the lab's inspector for one machine or one link. A rack or a bundle of links has no state of its own. */
  function inspection(target: Target): MenuItem[] {
    const { nodes } = lab.live.getState();
    const ids = target.type === "link" ? [target.from, target.to] : [String(target.id)];
    if (!ids.every((id) => nodes.has(id))) return [];
    return [{ type: "inspect", label: "Inspect", run: () => lab.selection.inspect(target) }];
  }

  /** Replaces the node IDs in text about a target. A link to a rack is named after its components. */
  function named(text: string, target: Target): string {
    const design = page.getState().manifest!.design!;
    const ids = target.type === "link" ? [target.from, target.to] : [];
    if (target.type === "node") ids.push(target.id);
    return text.replaceAll(/[\w.]+/g, (word) => {
      const component = ids.includes(word) && componentNamed(design, componentOfNode(word));
      if (!component) return word;
      const isWhole = word === component.name || drawing.isBundle(target);
      return isWhole ? labelOf(component) : nodeLabel(component, word);
    });
  }

  const own: Pick<Required<CanvasHandlers>, "act" | "menu" | "clickAction"> = {
    act: (line) => handlers.act(drawing.complete(line)),
    clickAction(target) {
      const action = handlers.clickAction?.(target);
      if (!action) return null;
      const [verb, ...rest] = action.description.split(" ");
      return { ...action, description: `${verb} ${named(rest.join(" "), target)}` };
    },
    menu(target, at) {
      if (target.type === "message" && canEdit()) {
        const { id } = target;
        const looks: MenuItem[] = [
          {
            type: "trace",
            label: "Trace its request",
            run: () => void getTraces(lab).showMessage(id),
          },
          { type: "inspect", label: "Inspect", run: () => lab.selection.inspect(target) },
        ];
        const title = lab.live.getState().packets.get(id)?.view.label ?? "Message";
        const custom = { title, groups: [looks, faults(target)] };
        return page.setState({ selected: target, menu: { target, at, custom } });
      }
      const part = drawing.partOf(target);
      if (!isMain || !part) return handlers.menu(target, at);
      const title = target.type === "link" ? `${target.from} – ${target.to}` : `${target.id}`;
      const groups = canEdit()
        ? [edits(part), [...faults(target), ...inspection(target)]]
        : [faults(target)];
      if (!isBuilding()) groups.reverse();
      page.setState({ menu: { target, at, custom: { title: named(title, target), groups } } });
    },
  };

  return {
    handlers: own,

    /** Returns the scene for a run of a design, whose manifest and status must both be there. */
    sceneOf(scene: Scene, { status }: Run): Scene {
      const { selectedPart, opened } = page.getState();
      return drawing.sceneOf(scene, {
        design: scene.manifest.design!,
        status: status!,
        isBuilding: isBuilding(),
        selected: canEdit() ? selectedPart : null,
        opened,
      });
    },

    unmount(): void {
      stop.abort();
      drawing.editor.cancel();
      if (page.getState().placeAt === placeAt) page.setState({ placeAt: null });
    },
  };
}

/** Returns whether a node belongs to the component or the region with this name. */
function belongsTo(components: Design["components"], name: string, id: string): boolean {
  const component = components.find((one) => one.name === componentOfNode(id));
  if (!component) return false;
  const index = id.endsWith(".operator") ? 1 : Math.max(0, nodesOf(component).indexOf(id));
  return component.name === name || regionOf(component, index) === name;
}
