/** What the meters point out on the stage. */

export const remarks = {
  doneTwice: (job: string, worker: string, times: number) => ({
    word: "done twice",
    eli5: `Order ${job} has been baked before, and now ${worker} has baked it again.`,
    expert: `Job ${job} has been done ${times} times, the last time by ${worker}: at least once is not once.`,
  }),
};
