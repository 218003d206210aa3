/** The lecturer's captions. Each key is either a lesson step, such as `2.3`, or a simulated time in µs. */
export type Captions = Readonly<Record<string, string>>;

/** Presenter mode. */
export interface PresenterSlice {
  /** Whether presenter mode is on. */
  readonly presenter: boolean;
  /** The lecturer's captions for the run in the lab. */
  readonly captions: Captions;
}

export function initialPresenter(): PresenterSlice {
  return { presenter: false, captions: {} };
}
