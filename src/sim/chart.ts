/** A statechart as plain data. */
export interface Chart {
  readonly states: readonly ChartState[];
  readonly transitions: readonly ChartTransition[];
}

export interface ChartState {
  /** The state's dot-separated path, such as `up.follower`. A node's `stateName` has the same form. */
  readonly id: string;
  readonly name: string;
  readonly parent: string | null;
  readonly initial: boolean;
}

export interface ChartTransition {
  readonly from: string;
  /** The ID of the target state. It equals `from` if the transition stays in the same state. */
  readonly to: string;
  /** What triggers the transition: a message's name, or a timer, written like `after electionTimeout`. */
  readonly event: string;
  readonly guard: string | null;
  /** True if the transition neither exits nor enters a state. */
  readonly internal: boolean;
}
