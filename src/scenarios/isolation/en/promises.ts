/** What the promises are called. */
const source = "Berenson and others 1995; Adya, Liskov & O’Neil 2000";

export const invariantInfo = {
  "read-committed": {
    title: "Read committed: no dirty reads",
    eli5: "Nobody reads a line that is only written in pencil.",
    source,
  },
  "snapshot-isolation": {
    title: "Snapshot isolation: no lost updates, and reads can be repeated",
    eli5: "No change gets lost, and nothing changes while you look.",
    source,
  },
  serializable: {
    title: "Serializable: as if one transaction had come after another",
    eli5: "It comes out as if everybody had waited for their turn.",
    source,
  },
  "somebody-on-call": {
    title: "Somebody is always on call",
    eli5: "The dog is never alone.",
    source: "Cahill, Röhm & Fekete 2008",
  },
};

export const nobodyOnCall = (by: string) => ({
  eli5: `${by} has gone, too. Now the dog is alone.`,
  expert: `After the commit of ${by}’s transaction nobody is on call.`,
});
