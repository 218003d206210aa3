/** What can be pointed at and chosen, in every view alike. The stage's own types have the same shape. */
export type Target =
  | { readonly type: "node"; readonly id: string }
  | { readonly type: "link"; readonly from: string; readonly to: string }
  | { readonly type: "message"; readonly id: number }
  | { readonly type: "event"; readonly id: number };

/** What the pointer does on the stage. */
export type Tool = "point" | "cut" | "partition";
