/** Something that the user can hover over or select in any view. */
export type Target =
  | { readonly type: "node"; readonly id: string }
  | { readonly type: "link"; readonly from: string; readonly to: string }
  | { readonly type: "message"; readonly id: number }
  | { readonly type: "event"; readonly id: number };

/** The active pointer tool on the canvas. */
export type Tool = "point" | "cut" | "partition";
