import type { StoreApi } from "zustand/vanilla";
import { remember, remembered } from "../preferences.ts";

/** The panels under “More tools”. */
export type Panel = "faults" | "settings" | "inspect" | "verdicts" | "challenges" | "search";
export type DrawerTab =
  | "dashboard"
  | "script"
  | "spacetime"
  | "events"
  | "state"
  | "chart"
  | "pseudocode"
  | "sequence"
  | "history"
  | "plots";
/**
 * What a bottom sheet shows on a phone: a panel, the event log and diagrams (`views`), or the pending messages
 * (`hold`).
 */
export type Sheet = Panel | "views" | "hold";

/** Which of the panels around the canvas are open. */
export interface PanelsSlice {
  /** Whether “More tools” is open, so that the lab shows all of its tools instead of only the basic ones. */
  readonly moreTools: boolean;
  /** The panel beside the canvas. Null means the first panel if “More tools” is open, and no panel otherwise. */
  readonly panel: Panel | null;
  readonly drawer: DrawerTab;
  readonly drawerOpen: boolean;
  readonly sheet: Sheet | null;
  /** Whether a lab that has an illustration shows it in place of the canvas. */
  readonly prefersPicture: boolean;
}

export function initialPanels(): PanelsSlice {
  return {
    moreTools: remembered("tools", ["open", "closed"], "closed") === "open",
    panel: null,
    drawer: "dashboard",
    drawerOpen: remembered("drawer", ["open", "closed"], "closed") === "open",
    sheet: null,
    prefersPicture: false,
  };
}

/** Returns whether a wide screen shows the column of panels beside the canvas. */
export function showsToolColumn({ moreTools, panel }: PanelsSlice): boolean {
  return moreTools || panel !== null;
}

export type PanelActions = ReturnType<typeof createPanelActions>;

export function createPanelActions(page: StoreApi<PanelsSlice>) {
  return {
    /** Opens a panel beside the canvas or, on a phone, in a sheet. */
    openPanel(panel: Panel): void {
      page.setState({ panel, sheet: panel });
    },

    /** Chooses the panel beside the canvas without opening a sheet on a phone. */
    setPanel(panel: Panel | null): void {
      page.setState({ panel });
    },

    /** Opens a tab of the drawer, such as the event log. Also opens “More tools,” which contains the drawer. */
    openView(drawer: DrawerTab): void {
      page.setState({ drawer, drawerOpen: true, moreTools: true, sheet: "views" });
    },

    setMoreTools(open: boolean): void {
      remember("tools", open ? "open" : "closed");
      page.setState({ moreTools: open, ...(!open && { panel: null }) });
    },

    setDrawerOpen(open: boolean): void {
      remember("drawer", open ? "open" : "closed");
      page.setState({ drawerOpen: open });
    },

    /** Closes the sheet on a phone, so that the user can see the effect of an action on the canvas. */
    showCanvas(): void {
      page.setState({ sheet: null });
    },
  };
}
