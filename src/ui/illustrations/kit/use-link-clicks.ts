/** Lets the learner click a picture's link anywhere along its line, not just on its icon. */
import { useEffect } from "react";
import { distanceToSegment } from "../../canvas/geometry.ts";

/** How far from a line a click still counts, in CSS pixels. */
const REACH = 8;

/** Returns the distance from a point of the window to a link's line, which `Link` lists in `data-line`. */
function distanceToLink(point: DOMPoint, link: SVGGElement): number {
  const toWindow = link.getScreenCTM()!;
  const corners = link.dataset["line"]!.split(" ").map((pair) =>
    new DOMPoint(...pair.split(",").map(Number)).matrixTransform(toWindow),
  );
  return Math.min(...corners.slice(1).map((b, i) => distanceToSegment(point, corners[i]!, b)));
}

function clickNearestLink({ target, clientX, clientY }: MouseEvent): void {
  // Any other target inside a picture is a control, which has its own use for the click.
  if (!(target instanceof Element) || !target.matches("#stage [data-illustration]")) return;
  const point = new DOMPoint(clientX, clientY);
  const buttons = target.querySelectorAll('[data-line] > [data-subject^="link"][role="button"]');
  [...buttons]
    .map((button) => ({ button, distance: distanceToLink(point, button.closest("g[data-line]")!) }))
    .filter(({ distance }) => distance <= REACH)
    .toSorted((a, b) => a.distance - b.distance)[0]
    ?.button.dispatchEvent(new MouseEvent("click", { bubbles: true }));
}

/** Passes a click on a link's line to that link's button. The line itself can't be a control, because links cross. */
export function useLinkClicks(): void {
  useEffect(() => {
    window.addEventListener("click", clickNearestLink);
    return () => window.removeEventListener("click", clickNearestLink);
  }, []);
}
