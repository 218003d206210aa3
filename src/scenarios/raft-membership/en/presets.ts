/** What the presets’ buttons say, by their ids. */
export const presetTexts = {
  grow: {
    label: "Grow to five servers",
    key: "N",
    help: "The administrator adds the spare servers, one after the other.",
  },
  "replace-all": {
    label: "Replace several servers",
    key: "J",
    help: "By joint consensus the cluster goes over to n3, n4 and n5 in one change.",
  },
  "remove-leader": {
    label: "Remove the leader",
    key: "R",
    help: "The administrator removes the server that leads: it manages its own removal and steps down.",
  },
  "bug-2015": {
    label: "The 2015 membership bug",
    key: "U",
    help: "Opens a run in which two leaders in succession change the same configuration, with the rule off that the bug made necessary.",
  },
};
