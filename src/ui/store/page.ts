/**
 * Builds the page's store from the slices in `slices/`, one for each feature. The state is flat, so one update can
 * change several slices. Feature code imports only the slices that it needs and never imports this file.
 */
import { initialAppearance, type AppearanceSlice } from "./slices/appearance.ts";
import { initialChallenge, type ChallengeSlice } from "./slices/challenge.ts";
import { initialComparison, type ComparisonSlice } from "./slices/comparison.ts";
import { initialExplanations, type ExplanationsSlice } from "./slices/explanations.ts";
import { initialInterventions, type InterventionsSlice } from "./slices/interventions.ts";
import { initialNavigation, type NavigationSlice } from "./slices/navigation.ts";
import { initialNotifications, type NotificationsSlice } from "./slices/notifications.ts";
import { initialOffline, type OfflineSlice } from "./slices/offline.ts";
import { initialOverlays, type OverlaysSlice } from "./slices/overlays.ts";
import { initialPanels, type PanelsSlice } from "./slices/panels.ts";
import { initialPresenter, type PresenterSlice } from "./slices/presenter.ts";
import { initialSandbox, type SandboxSlice } from "./slices/sandbox.ts";
import { initialScene, type SceneSlice } from "./slices/scene.ts";
import { initialSelection, type SelectionSlice } from "./slices/selection.ts";
import { initialSession, type SessionSlice } from "./slices/session.ts";
import { initialTools, type ToolsSlice } from "./slices/tools.ts";
import { initialPlayback, type PlaybackSlice } from "./slices/playback.ts";

/** Everything that the page's panels show. It changes a few times a second at most. */
export type Page = AppearanceSlice &
  ChallengeSlice &
  ComparisonSlice &
  ExplanationsSlice &
  InterventionsSlice &
  NavigationSlice &
  NotificationsSlice &
  OfflineSlice &
  OverlaysSlice &
  PanelsSlice &
  PresenterSlice &
  SandboxSlice &
  SceneSlice &
  SelectionSlice &
  SessionSlice &
  ToolsSlice &
  PlaybackSlice;

export function firstPage(dark: boolean, reducedMotion: boolean): Page {
  return {
    ...initialAppearance(dark, reducedMotion),
    ...initialChallenge(),
    ...initialComparison(),
    ...initialExplanations(),
    ...initialInterventions(),
    ...initialNavigation(),
    ...initialNotifications(),
    ...initialOffline(),
    ...initialOverlays(),
    ...initialPanels(),
    ...initialPresenter(),
    ...initialSandbox(),
    ...initialScene(),
    ...initialSelection(),
    ...initialSession(),
    ...initialTools(),
    ...initialPlayback(),
  };
}
