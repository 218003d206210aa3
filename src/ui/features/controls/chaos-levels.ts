import type { Page } from "../../store/page.ts";

/** Returns the intensity levels of chaos mode, which injects random faults, with their labels. */
export const chaosLevels = (): readonly {
  readonly level: Page["chaosLevel"];
  readonly label: string;
}[] => [
  { level: 0, label: "Off" },
  { level: 1, label: "Low" },
  { level: 2, label: "Medium" },
  { level: 3, label: "High" },
];
