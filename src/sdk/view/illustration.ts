/**
 * A figure that is drawn specially for one idea, such as a valley between two armies or a sliding window. A metric
 * supplies the facts of the run, and the page loads the drawing when it's needed. See docs/illustrations.md.
 */
export interface Illustration<Facts = unknown> {
  readonly type: "illustration";
  /** The drawing's path in `src/ui/illustrations/`, without the extension, such as `two-generals/valley`. */
  readonly name: string;
  readonly title: string;
  /** Plain data that says what is true of the run. It has no coordinates or colors. */
  readonly facts: Facts;
}
