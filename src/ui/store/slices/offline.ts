/** The state of the installable, offline copy of the site. */
export interface OfflineSlice {
  /** Whether a new version is ready and needs a reload to take effect. */
  readonly update: boolean;
  /** Whether the browser offers to install the site. */
  readonly installable: boolean;
}

export function initialOffline(): OfflineSlice {
  return { update: false, installable: false };
}
