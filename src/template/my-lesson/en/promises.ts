/** What each promise is called, and what is said when it is broken. */

export const invariantInfo = {
  neverBackwards: {
    id: "never-backwards",
    title: "Monotonic reads: no board goes back to an older bulletin",
    eli5: "Who has seen a bulletin on a board never sees an older one there later.",
    source: "Terry and others 1994",
  },
};

export const verdicts = {
  wentBack: (node: string, before: number, number: number) => ({
    eli5: `${node} already showed bulletin ${before}, and now it shows number ${number} again.`,
    expert: `${node} went back from bulletin ${before} to bulletin ${number}.`,
  }),
};
