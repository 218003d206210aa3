import type { Theme } from "../../store/slices/appearance.ts";

export function nextTheme(theme: Theme): Theme {
  return theme === "auto" ? "light" : theme === "light" ? "dark" : "auto";
}

/** Returns a theme's display name. */
export function themeName(theme: Theme): string {
  return theme === "auto" ? "System" : theme === "light" ? "Light" : "Dark";
}
