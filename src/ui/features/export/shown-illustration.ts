/** Returns the illustration that has taken the canvas's place, or null if the canvas is showing. */
export function shownIllustration(): SVGSVGElement | null {
  const pictures = document.querySelectorAll<SVGSVGElement>("#stage [data-illustration]");
  return [...pictures].find((picture) => !picture.closest("[data-board], [inert]")) ?? null;
}
