/** What the meters point out on the stage. */

export const remarks = {
  lost: (client: string) => ({
    word: "lost",
    eli5: `What ${client} wrote is gone, although it had been told “done”.`,
    expert: `The acknowledged write of ${client} has lost to one that happened before it.`,
  }),
  dropped: (client: string, blame: string) => ({
    word: "dropped",
    eli5: `What ${client} wrote is gone, for something that was written before it. ${blame}`,
    expert: `The acknowledged write of ${client} has lost to an older one, of which ${client} did not know: they are concurrent, so nothing was promised. ${blame}`,
  }),
};
