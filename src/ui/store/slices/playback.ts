/** The playback bar's settings. */
export interface PlaybackSlice {
  /** The playback speed, in simulated seconds per wall second. */
  readonly speed: number;
}

export function initialPlayback(): PlaybackSlice {
  return { speed: 1 };
}
