import { isWorkshop } from "../routes.ts";
import type { StoreApi } from "zustand/vanilla";
import type { Consistency } from "../../../worker/messages/checking.ts";
import type { NavigationSlice } from "./navigation.ts";
import type { OverlaysSlice } from "./overlays.ts";
import type { PanelActions } from "./panels.ts";
import type { PresenterSlice } from "./presenter.ts";
import type { SelectionActions } from "./selection.ts";

/** Tracks which explanations of the run the user has asked for. */
export interface ExplanationsSlice {
  /** The consistency model to check the clients' history against, or null for the most informative one. */
  readonly question: Consistency | null;
  /** The ID of the event whose chain of causes is expanded in the event log. */
  readonly why: number | null;
  /** The ID of the violated invariant that the “Why?” dialog explains. */
  readonly explained: string | null;
}

export function initialExplanations(): ExplanationsSlice {
  return { question: null, why: null, explained: null };
}

export type ExplanationActions = ReturnType<typeof createExplanationActions>;

export function createExplanationActions(
  page: StoreApi<ExplanationsSlice & NavigationSlice & OverlaysSlice & PresenterSlice>,
  panels: Pick<PanelActions, "openPanel" | "openView">,
  selection: Pick<SelectionActions, "select">,
) {
  return {
    /** Opens the dialog that explains why an invariant is violated. */
    explainInvariant(id: string): void {
      page.setState({ overlay: "why", explained: id });
    },

    /** Expands an event's chain of causes in the event log. */
    showCauses(event: number): void {
      selection.select({ type: "event", id: event });
      page.setState({ why: event });
      panels.openView("events");
    },

    /** Chooses the consistency model that the history view checks. */
    setQuestion(question: Consistency | null): void {
      page.setState({ question });
    },

    /** Opens the history view to show why the history does or doesn't satisfy a consistency model. */
    showProof(question: Consistency): void {
      page.setState({ question });
      panels.openView("history");
    },

    /**
     * Opens the counterexample search. Does nothing in an embedded page, which has no room for it, or in the Workshop,
     * whose tests do the searching.
     */
    openSearch(): void {
      const { embed, route } = page.getState();
      if (embed !== null || isWorkshop(route)) return;
      page.setState({ presenter: false, overlay: null });
      panels.openPanel("search");
    },
  };
}
