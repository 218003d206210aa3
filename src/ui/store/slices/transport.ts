/** The playback bar's settings. */
export interface TransportSlice {
  /** The playback speed, in simulated seconds per wall second. */
  readonly speed: number;
}

export function initialTransport(): TransportSlice {
  return { speed: 1 };
}
