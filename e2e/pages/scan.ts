/** Runs axe accessibility scans on the page. */
import AxeBuilder from "@axe-core/playwright";
import type { Page } from "@playwright/test";

/** A selector for open dialogs, menus, and flyouts. */
export const OVERLAY = 'dialog[open], [role="dialog"], [role="menu"], [popover]:popover-open';
/** A selector for the open panels next to and below the canvas. */
export const PANELS = '[role="tabpanel"]';

interface Scope {
  /**
   * A selector that limits the scan. Scanning the whole page takes seconds, so scan its unchanging parts only once per
   * test.
   */
  readonly within?: string;
  /** Whether to scan iframes too. */
  readonly frames?: boolean;
}

/**
 * Returns the accessibility violations in both themes. The light theme differs only in color, so it's checked only for
 * contrast.
 */
export async function axeViolations(page: Page, { within, frames }: Scope = {}): Promise<string[]> {
  const found: string[] = [];
  for (const colorScheme of ["dark", "light"] as const) {
    await page.emulateMedia({ colorScheme, reducedMotion: "reduce" });
    // Legacy mode avoids opening an extra page to merge the results, which is needed only for iframes.
    const scan = new AxeBuilder({ page }).setLegacyMode(frames !== true);
    if (within !== undefined) scan.include(within);
    if (colorScheme === "light") scan.withRules(["color-contrast"]);
    const { violations } = await scan.analyze();
    for (const { id, nodes } of violations)
      found.push(
        `${colorScheme}: ${id}: ${nodes
          .slice(0, 3)
          .map(({ target }) => target.join(" "))
          .join(", ")}`,
      );
  }
  return found;
}
