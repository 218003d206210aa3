/** The playback bar's settings. */
export interface PlaybackSlice {
  /** The playback speed, in simulated seconds per wall second. */
  readonly speed: number;
  /** Whether the user is dragging the playhead. */
  readonly scrubbing: boolean;
}

export function initialPlayback(): PlaybackSlice {
  return { speed: 1, scrubbing: false };
}
