import type { Route } from "../routes.ts";
import type { Theme } from "./appearance.ts";

/** Where the user is in the site. */
export interface NavigationSlice {
  /** The current route. The open run is paused while the route is neither a lab nor a lesson. */
  readonly route: Route;
  /** The lesson step that the user was on before opening the lab. The link back to the lesson leads there. */
  readonly left: Extract<Route, { type: "scenes" }> | null;
  /** A title that is more specific than the route's, such as a challenge's. */
  readonly pageTitle: string | null;
  /** The embedding page's options, or null if the page isn't in an iframe. */
  readonly embed: { readonly theme: Theme } | null;
}

export function initialNavigation(): NavigationSlice {
  return { route: { type: "lesson" }, left: null, pageTitle: null, embed: null };
}
