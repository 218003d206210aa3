import type { StoreApi } from "zustand/vanilla";

/** A message that disappears by itself. */
export interface Toast {
  readonly id: number;
  readonly text: string;
  readonly tone: "calm" | "wrong";
}

/** Messages to the user. */
export interface NotificationsSlice {
  readonly toast: Toast | null;
  /**
   * A warning that stays until the user closes it. For example, it reports a damaged link or a replay that differs from
   * the original run.
   */
  readonly notice: string | null;
  /** The message for a loading error that doesn't belong to any one panel. */
  readonly missing: string | null;
}

export function initialNotifications(): NotificationsSlice {
  return { toast: null, notice: null, missing: null };
}

export type NotificationActions = ReturnType<typeof createNotificationActions>;

export function createNotificationActions(page: StoreApi<NotificationsSlice>) {
  let lastId = 0;
  return {
    /** Shows a message that disappears by itself. */
    toast(text: string, tone: Toast["tone"] = "calm"): void {
      lastId += 1;
      page.setState({ toast: { id: lastId, text, tone } });
    },
  };
}
