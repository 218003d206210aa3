/** Returns whether a log entry or a message stands for a range of requests, as in “1–4 Bern.” */
export const isCheckpoint = (label: string): boolean => /^1–\d/.test(label);
