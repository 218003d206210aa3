import type { Page } from "./page.ts";

/**
 * Returns whether the page could be showing a node's fields or a routine event. Only the plain lab is known not to: it
 * has no open tools, no selection, no board, and no picture.
 */
export function showsDetails(page: Page): boolean {
  const { moreTools, panel, sheet, selected, why, overlay, embed, compared, manifest } = page;
  return (
    page.route.type !== "lesson" ||
    moreTools ||
    page.presenter ||
    (page.prefersPicture && manifest?.lab?.picture !== undefined) ||
    [panel, sheet, selected, why, overlay, embed, compared].some((open) => open !== null) ||
    manifest?.board !== undefined ||
    manifest?.recording !== undefined
  );
}
