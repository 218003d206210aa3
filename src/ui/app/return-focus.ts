/** How many previously focused elements to remember. */
const REMEMBERED = 30;

/**
 * Restores keyboard focus to the previous element when the focused one is removed, such as when a search ends or a card
 * closes. Browsers would otherwise reset it to the top of the page.
 */
export function returnFocus(): void {
  let before: readonly HTMLElement[] = [];
  window.addEventListener("pointerdown", () => (before = []), true);
  window.addEventListener("focusin", ({ target }) => {
    if (target instanceof HTMLElement && target.matches(":focus-visible"))
      before = [...before.slice(-REMEMBERED), target];
  });
  new MutationObserver(() => {
    if (document.activeElement !== document.body || before.at(-1)?.isConnected !== false) return;
    before = before.filter((element) => element.isConnected);
    before.findLast((element) => element.offsetParent !== null)?.focus({ preventScroll: true });
  }).observe(document.body, { childList: true, subtree: true });
}
