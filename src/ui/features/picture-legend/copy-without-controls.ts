/** Copies an illustration or a part of one, without the outlines and handles of its controls. */
export function copyWithoutControls<Part extends SVGElement>(part: Part): Part {
  const copy = part.cloneNode(true) as Part;
  // Those outlines and handles are the only shapes that have a class.
  for (const control of copy.querySelectorAll("[class]:not(g)")) control.remove();
  return copy;
}
