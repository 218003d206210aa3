/** Types for `svgcanvas`, which ships without any. It provides a canvas context that writes SVG. */
declare module "svgcanvas" {
  export const Context: new (
    width: number,
    height: number,
  ) => CanvasRenderingContext2D & { getSerializedSvg(): string };
}
