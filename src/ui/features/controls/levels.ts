import type { Page } from "../../store/page.ts";

/** The marks of the dial for random trouble. */
export const levels = (): readonly {
  readonly level: Page["chaosLevel"];
  readonly label: string;
}[] => [
  { level: 0, label: "Off" },
  { level: 1, label: "Low" },
  { level: 2, label: "Medium" },
  { level: 3, label: "High" },
];
