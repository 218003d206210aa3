import type { StoreApi } from "zustand/vanilla";
import type { Level } from "../wire/level.ts";
import type { Consistency } from "../wire/judging.ts";
import type { DrawerTab, Menu, Overlay, Page, Panel, Theme } from "./page.ts";
import { remember } from "./preferences.ts";
import type { Target, Tool } from "./target.ts";

export type Controls = ReturnType<typeof createControls>;

/** What can be done with the page without touching the run. */
export function createControls(page: StoreApi<Page>) {
  let toasts = 0;

  const select = (target: Target | null): void => {
    page.setState({ selected: target });
    if (target && target.is !== "event" && page.getState().moreTools)
      page.setState({ panel: "inspect" });
  };

  /** Opens a panel beside the canvas or, on a phone, in a sheet. */
  const openPanel = (panel: Panel): void => {
    page.setState({ panel, sheet: panel });
  };

  /** Opens one of the drawer's views, and “More tools” around it. */
  const openView = (drawer: DrawerTab): void => {
    page.setState({ drawer, drawerOpen: true, moreTools: true, sheet: "views" });
  };

  return {
    select,
    openPanel,
    openView,

    /** Selects something and opens the inspector on it. */
    inspect(target: Target): void {
      select(target);
      openPanel("inspect");
    },

    setMoreTools(open: boolean): void {
      remember("tools", open ? "open" : "closed");
      page.setState({ moreTools: open, ...(!open && { panel: null }) });
    },

    point(target: Target | null): void {
      page.setState({ pointed: target });
    },

    setTool(tool: Tool): void {
      page.setState({ tool });
    },

    setOverTcp(overTcp: boolean): void {
      page.setState({ overTcp });
    },

    setDivide(divide: boolean): void {
      page.setState({ divide });
    },

    /** Opens the menu of what hands can do to something, where it stands. */
    openMenu(target: Target, at: Menu["at"]): void {
      page.setState({ selected: target, menu: { target, at } });
    },

    closeMenu(): void {
      page.setState({ menu: null });
    },

    setLevel(level: Level): void {
      remember("reader", level);
      page.setState({ level });
    },

    setTheme(theme: Theme): void {
      remember("theme", theme);
      page.setState({ theme });
    },

    /** Chooses the panel beside the canvas without opening a sheet on a phone. */
    setPanel(panel: Panel | null): void {
      page.setState({ panel });
    },

    setDrawerOpen(open: boolean): void {
      remember("drawer", open ? "open" : "closed");
      page.setState({ drawerOpen: open });
    },

    /** Opens the answer to why this promise is broken. */
    explainPromise(id: string): void {
      page.setState({ overlay: "why", explained: id });
    },

    setOverlay(overlay: Overlay | null): void {
      page.setState({ overlay, search: "" });
    },

    /** Uncovers the stage on a phone, so that one sees what one has just done. */
    showStage(): void {
      page.setState({ sheet: null });
    },

    /** Unfolds an event's chain of causes in the log. */
    askWhy(event: number): void {
      select({ is: "event", id: event });
      page.setState({ why: event });
      openView("events");
    },

    /** What the lattice and the bars speak of from now on. */
    setQuestion(question: Consistency | null): void {
      page.setState({ question });
    },

    /** Shows the clients' operations and what they prove. */
    showProof(question: Consistency): void {
      page.setState({ question });
      openView("history");
    },

    /** Opens the search for a run that breaks a promise. A frame in another page has no room for it. */
    findBadRun(): void {
      if (page.getState().embed !== null) return;
      page.setState({ presenter: false, overlay: null });
      openPanel("search");
    },

    /** Shows a sentence that goes away by itself. */
    toast(text: string, tone: "calm" | "wrong" = "calm"): void {
      toasts += 1;
      page.setState({ toast: { id: toasts, text, tone } });
    },
  };
}
