/** The lecturer's captions, keyed by a beat such as `2.3` or by a simulated time in µs. */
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
