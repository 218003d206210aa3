/** Measures what a newcomer sees when a lab opens. */
import type { Page } from "@playwright/test";

export interface FirstScreen {
  /** The names of the visible controls. */
  readonly controls: readonly string[];
  /** The fraction of the window that the canvas covers, including the key figure on it. */
  readonly canvasShare: number;
  /** The IDs of the nodes that are covered by an overlay: the lab's main setting, a metric, the hint, or the legend. */
  readonly coveredNodes: readonly string[];
}

/**
 * Measures the visible controls and the canvas. A group of options in a `fieldset` counts as one control. Nodes,
 * network links, messages, and hyperlinks inside text don't count as controls.
 */
export function measureFirstScreen(page: Page): Promise<FirstScreen> {
  return page.evaluate(() => {
    const all = (selector: string): Element[] => [...document.querySelectorAll(selector)];
    const isOnScreen = (element: Element): boolean => {
      const { width, height, top, bottom } = element.getBoundingClientRect();
      const isShown = element.checkVisibility({ visibilityProperty: true });
      return isShown && width > 1 && height > 1 && top < innerHeight && bottom > 0;
    };
    const controls = all(
      "a[href], button, input, select, summary, [role=button], [role=slider], [role=separator]",
    )
      .filter((control) => !control.closest("[data-node], [data-link], [data-message], p, li"))
      .filter(isOnScreen)
      .map((control) => control.closest("fieldset") ?? control);
    const overlays = all("[data-main-setting], #stage dl > div, #stage p > span, #stage li")
      .filter(isOnScreen)
      // Ignore the metrics that have overflowed their container, because they're clipped and invisible.
      .filter(
        (overlay) =>
          overlay.getBoundingClientRect().top <
          overlay.parentElement!.getBoundingClientRect().bottom - 1,
      )
      .map((overlay) => overlay.getBoundingClientRect());
    const isCovered = (node: Element): boolean => {
      const { left, right, top, bottom } = node.getBoundingClientRect();
      return overlays.some(
        (o) => o.left < right && o.right > left && o.top < bottom && o.bottom > top,
      );
    };
    const canvas = document.querySelector("#stage [data-lab]")!.getBoundingClientRect();
    return {
      controls: [...new Set(controls)].map((one) => one.ariaLabel ?? one.textContent),
      canvasShare: (canvas.width * canvas.height) / (innerWidth * innerHeight),
      coveredNodes: all("[data-node]")
        .filter(isCovered)
        .map((node) => node.getAttribute("data-node")!),
    };
  });
}
