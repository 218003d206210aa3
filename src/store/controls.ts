import type { StoreApi } from "zustand/vanilla";
import type { Level } from "../wire/level.ts";
import type { Consistency } from "../wire/judging.ts";
import type { Menu, Overlay, Page, PaneTab, Theme } from "./page.ts";
import { remember } from "./preferences.ts";
import type { Target, Tool } from "./target.ts";

export type Controls = ReturnType<typeof createControls>;

/** What can be done with the page without touching the run. */
export function createControls(page: StoreApi<Page>) {
  let toasts = 0;

  const select = (target: Target | null): void => {
    page.setState({ selected: target });
    if (target && target.is !== "event") page.setState({ pane: "inspect" });
  };

  return {
    select,

    point(target: Target | null): void {
      page.setState({ pointed: target });
    },

    setTool(tool: Tool): void {
      page.setState({ tool, divide: false });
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

    setPane(pane: PaneTab): void {
      page.setState({ pane });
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
      page.setState({ drawer: "events", drawerOpen: true, why: event, sheet: "events" });
    },

    /** What the lattice and the bars speak of from now on. */
    setQuestion(question: Consistency | null): void {
      page.setState({ question });
    },

    /** Shows the clients' operations and what they prove. */
    showProof(question: Consistency): void {
      page.setState({ question, drawer: "history", drawerOpen: true, sheet: "events" });
    },

    /** Opens the search for a run that breaks a promise. A frame in another page has no room for it. */
    findBadRun(): void {
      if (page.getState().embed !== null) return;
      page.setState({ pane: "search", sheet: "search", presenter: false, overlay: null });
    },

    /** Shows a sentence that goes away by itself. */
    toast(text: string, tone: "calm" | "wrong" = "calm"): void {
      toasts += 1;
      page.setState({ toast: { id: toasts, text, tone } });
    },
  };
}
