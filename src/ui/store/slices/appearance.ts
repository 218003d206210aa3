import type { StoreApi } from "zustand/vanilla";
import { LEVELS, type Level } from "../../../worker/messages/level.ts";
import { remember, remembered } from "../preferences.ts";

export type Theme = "auto" | "light" | "dark";

/** The user's preferences for text, color, and motion. */
export interface AppearanceSlice {
  readonly level: Level;
  readonly theme: Theme;
  /** Whether the page is currently dark. With the `auto` theme, this follows the operating system. */
  readonly dark: boolean;
  readonly reducedMotion: boolean;
}

/** Returns the initial appearance, based on the user's saved preferences and the operating system's settings. */
export function initialAppearance(systemIsDark: boolean, reducedMotion: boolean): AppearanceSlice {
  const theme = remembered("theme", ["auto", "light", "dark"], "auto");
  return {
    level: remembered("reader", LEVELS, "student"),
    theme,
    dark: theme === "auto" ? systemIsDark : theme === "dark",
    reducedMotion,
  };
}

export type AppearanceActions = ReturnType<typeof createAppearanceActions>;

export function createAppearanceActions(page: StoreApi<AppearanceSlice>) {
  return {
    setLevel(level: Level): void {
      remember("reader", level);
      page.setState({ level });
    },

    setTheme(theme: Theme): void {
      remember("theme", theme);
      page.setState({ theme });
    },
  };
}
