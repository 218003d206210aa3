/** So many elements that had the focus are remembered. */
const REMEMBERED = 30;

/**
 * When what has the keyboard's focus leaves the page (a search ends, a card closes), the focus returns to where it was before.
 * Browsers would drop it to the top of the page.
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
    before = before.filter((item) => item.isConnected);
    before.findLast((item) => item.offsetParent !== null)?.focus({ preventScroll: true });
  }).observe(document.body, { childList: true, subtree: true });
}
