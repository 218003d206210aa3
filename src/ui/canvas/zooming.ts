/**
 * Zooms and pans with the wheel, two fingers, or the middle button. This module is loaded after the first frame,
 * because d3-zoom is large.
 */
import { select, zoom, zoomIdentity, type ZoomTransform } from "d3";
import type { Zoom } from "./renderer.ts";

/** The view can be panned past the edges by this fraction of the canvas. */
const OVERSCROLL = 0.4;
const MIDDLE_BUTTON = 1;

export class Zooming {
  private readonly zoomer = zoom<HTMLElement, unknown>();
  private readonly stop = new AbortController();
  private transform = zoomIdentity;

  constructor(
    private readonly root: HTMLElement,
    onZoom: (to: Zoom) => void,
  ) {
    this.zoomer
      .scaleExtent([1, 5])
      // A pinch on a touchpad arrives as many small wheel events, and a notch of a mouse wheel as one large one.
      .wheelDelta(
        (event: WheelEvent) => -event.deltaY * (Math.abs(event.deltaY) < 30 ? 0.01 : 0.003),
      )
      .filter(startsZoom)
      .on("zoom", ({ transform }: { transform: ZoomTransform }) => {
        this.transform = transform;
        onZoom(transform);
      });
    select(root).call(this.zoomer).on("dblclick.zoom", null);
    const { signal } = this.stop;
    root.addEventListener("wheel", (event) => this.panByWheel(event), { signal, passive: false });
    // Prevent the middle button, which pans the canvas, from starting the browser's autoscroll.
    root.addEventListener(
      "mousedown",
      (event) => event.button === MIDDLE_BUTTON && event.preventDefault(),
      { signal, capture: true },
    );
  }

  resize(width: number, height: number): void {
    const [dx, dy] = [width * OVERSCROLL, height * OVERSCROLL];
    this.zoomer
      .extent([
        [0, 0],
        [width, height],
      ])
      .translateExtent([
        [-dx, -dy],
        [width + dx, height + dy],
      ]);
  }

  reset(): void {
    this.zoomer.transform(select(this.root), zoomIdentity);
  }

  destroy(): void {
    this.stop.abort();
    select(this.root).on(".zoom", null);
  }

  /**
   * Pans the canvas when the user scrolls with a wheel or touchpad. If the canvas isn't zoomed, the page scrolls
   * instead.
   */
  private panByWheel(event: WheelEvent): void {
    const { k } = this.transform;
    if (event.ctrlKey || event.metaKey || k === 1) return;
    event.preventDefault();
    this.zoomer.translateBy(select(this.root), -event.deltaX / k, -event.deltaY / k);
  }
}

/**
 * Returns whether an event starts a zoom or a pan. The left button and a single finger are reserved for drawing. Note
 * that browsers report a touchpad pinch as a wheel event with Ctrl down.
 */
function startsZoom(event: Event): boolean {
  if (event instanceof WheelEvent) return event.ctrlKey || event.metaKey;
  if (event instanceof MouseEvent) return event.button === MIDDLE_BUTTON;
  return "touches" in event && (event as TouchEvent).touches.length > 1;
}
