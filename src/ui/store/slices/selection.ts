import type { StoreApi } from "zustand/vanilla";
import type { MenuAction } from "../menu-actions.ts";
import type { Target } from "../target.ts";
import type { PanelActions, PanelsSlice } from "./panels.ts";

/** An open context menu. */
export interface Menu {
  readonly target: Target;
  /** The point where the menu opens, in client coordinates. */
  readonly at: { readonly x: number; readonly y: number };
  /** Replaces the target's name and its usual actions. The menu draws a line between two groups. */
  readonly custom?: { readonly title: string; readonly groups: readonly (readonly MenuItem[])[] };
}

export interface MenuItem {
  readonly type: MenuAction["type"] | "configure" | "wire" | "inspect" | "trace";
  readonly label: string;
  readonly help?: string | undefined;
  readonly run: () => void;
}

/** The node, link, message, or event that the user is working with. All views share it. */
export interface SelectionSlice {
  readonly selected: Target | null;
  /** The node, link, message, or event that the pointer is hovering over. */
  readonly pointed: Target | null;
  readonly menu: Menu | null;
}

export function initialSelection(): SelectionSlice {
  return { selected: null, pointed: null, menu: null };
}

export type SelectionActions = ReturnType<typeof createSelectionActions>;

export function createSelectionActions(
  page: StoreApi<SelectionSlice & PanelsSlice>,
  panels: Pick<PanelActions, "openPanel" | "setPanel">,
) {
  const select = (target: Target | null): void => {
    page.setState({ selected: target });
    if (target && target.type !== "event" && page.getState().moreTools) panels.setPanel("inspect");
  };

  return {
    select,

    /** Selects a target and opens the inspector on it. */
    inspect(target: Target): void {
      select(target);
      panels.openPanel("inspect");
    },

    point(target: Target | null): void {
      page.setState({ pointed: target });
    },

    /** Selects a target and opens its context menu. */
    openMenu(target: Target, at: Menu["at"]): void {
      page.setState({ selected: target, menu: { target, at } });
    },

    closeMenu(): void {
      page.setState({ menu: null });
    },
  };
}
